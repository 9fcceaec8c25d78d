/** The output of {@code sweep}: its journal, tables and chart data. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.sweep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
