/** Published bugs of Multi-Paxos: each the correct rules with one of them broken. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.multipaxos.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
