/** Figures that a system defines for itself, which runs list, chart, compare and gate. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.figures;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
