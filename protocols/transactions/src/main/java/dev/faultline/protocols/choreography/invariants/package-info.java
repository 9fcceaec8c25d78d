/** What services promise that hear of each other by events. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
