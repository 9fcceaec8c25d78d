/** The commands that search for failures: fuzz, shrink, bisect, tolerates and score. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.command.find;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
