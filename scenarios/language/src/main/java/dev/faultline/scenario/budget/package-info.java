/** Prechecks that a scenario's faults, network and load are within what its protocol tolerates. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.budget;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
