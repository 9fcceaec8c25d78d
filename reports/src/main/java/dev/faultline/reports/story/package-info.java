/** Explains a run in a few sentences and a diagram, for both the report page and the terminal. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.story;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
