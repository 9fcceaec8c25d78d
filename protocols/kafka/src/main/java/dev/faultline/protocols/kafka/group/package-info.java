/** The group coordinator: committed offsets, and the classic and KIP-848 rebalance protocols. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.group;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
