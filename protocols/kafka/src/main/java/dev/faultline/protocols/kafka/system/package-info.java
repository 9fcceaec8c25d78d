/** The declaration of the protocol {@code kafka}: its nodes, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
