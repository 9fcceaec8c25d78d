/** Clients at work: which operations they start, and when. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.workload;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
