/**
 * What every replicated state machine of this project needs around its agreement on a log: the
 * commands in the log, the key-value store that executes them, the sessions that keep a repeated
 * command from taking effect twice, the leases and questions by which servers answer reads without
 * the log, and a client.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
