/**
 * The job master. {@code JobMaster} takes a job from recovery to commit. In between, {@code
 * JobExecution} handles what workers report, {@code TaskGraph} derives from lineage which tasks
 * must run, and {@code TaskScheduler} chooses among them.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.mapreduce.master;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
