/** A run in the hands of a person: step by step, back, and by other ways than its own. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.debug;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
