/** What the systems share whose nodes run in other processes than the simulator. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation.external;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
