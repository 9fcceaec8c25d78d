/**
 * The entry point of the command line. The commands are in the packages below {@code cli.command}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
