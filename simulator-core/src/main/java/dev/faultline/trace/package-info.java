/** What happened in a run: facts, the fingerprint over every event, and the recorded trace. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.trace;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
