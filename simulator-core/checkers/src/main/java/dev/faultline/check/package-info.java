/** The checkers: invariants over facts, sequential models of services, and linearizability. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.check;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
