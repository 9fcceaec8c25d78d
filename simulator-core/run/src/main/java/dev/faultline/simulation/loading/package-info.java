/** How protocols, their plugins and the modules of the core are found on the class path. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation.loading;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
