/** What a run leaves on disk: its result, history, trace and charts, and how to read them back. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.record;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
