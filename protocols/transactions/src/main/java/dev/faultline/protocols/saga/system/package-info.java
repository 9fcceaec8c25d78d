/** Registers and deploys orchestrated sagas: their services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.saga.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
