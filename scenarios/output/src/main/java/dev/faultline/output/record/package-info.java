/** Writes and reads the files of a run: its result, history, trace and charts. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.record;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
