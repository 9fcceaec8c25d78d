/** The command that searches all orders of events: explore. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.command.explore;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
