/**
 * Transactions on brokers: the coordinator, and the checks of partition leaders (KIP-98, KIP-890).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.transaction;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
