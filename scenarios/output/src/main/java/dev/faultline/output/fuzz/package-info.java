/** The output of {@code fuzz}: failure folders, the regression corpus and the summary. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.fuzz;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
