/** Published bugs of choreographed sagas; each overrides one rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
