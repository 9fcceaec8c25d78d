/**
 * The option {@code --watch}: it repeats a command in one JVM whenever a file changes that the
 * command has read, and serves a page that shows the latest result.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.watch;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
