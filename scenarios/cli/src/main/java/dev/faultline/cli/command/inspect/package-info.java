/**
 * The commands that inspect a scenario or a run: explain, debug, trace, show, validate and list.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.command.inspect;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
