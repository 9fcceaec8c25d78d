/** How a system's state is drawn on the report page: as logs, tables and rows of steps. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.stateview;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
