/** The commands that run scenarios: run, replay, compare and sweep. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.command.run;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
