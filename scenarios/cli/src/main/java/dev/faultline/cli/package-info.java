/** The command line: parse, delegate, print. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
