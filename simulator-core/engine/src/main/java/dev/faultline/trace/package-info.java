/** Observation of a run: the facts that nodes report, the fingerprint, and the trace. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.trace;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
