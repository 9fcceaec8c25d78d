/** Styles, scales, renderers and image files that all charts share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.plot;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
