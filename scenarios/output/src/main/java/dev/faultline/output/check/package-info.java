/**
 * The check of recorded histories: where they are, and the results for the terminal and as JSON.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.check;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
