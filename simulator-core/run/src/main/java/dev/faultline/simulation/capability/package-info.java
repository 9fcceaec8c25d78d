/** The optional interfaces by which built-in systems change how a run is set up or judged. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation.capability;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
