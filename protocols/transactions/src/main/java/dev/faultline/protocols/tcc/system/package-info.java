/** Registers and deploys try-confirm-cancel: its services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.tcc.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
