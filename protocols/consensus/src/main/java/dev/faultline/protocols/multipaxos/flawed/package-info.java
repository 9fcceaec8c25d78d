/** Published bugs of Multi-Paxos, each implemented by overriding one correct rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.multipaxos.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
