/** Registers and deploys choreographed sagas: their services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
