/** Checkers for consistency models weaker than linearizability, and the staleness of reads. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.consistency;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
