/** Whether the faults or the network of a scenario can exceed what its protocol tolerates. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.budget;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
