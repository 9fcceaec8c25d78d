/**
 * The parts of a replicated state machine that do not depend on the consensus protocol: log
 * commands, a key-value store, client sessions for deduplication, lease and read-index reads, and a
 * client.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
