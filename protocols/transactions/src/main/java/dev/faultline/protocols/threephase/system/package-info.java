/** Registers and deploys three-phase commit: its services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
