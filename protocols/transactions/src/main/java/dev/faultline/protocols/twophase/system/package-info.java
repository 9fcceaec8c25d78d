/** Registers and deploys two-phase commit: its services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
