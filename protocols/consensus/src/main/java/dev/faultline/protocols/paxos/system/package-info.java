/** Paxos as a system under test: its name, what it tolerates, and how soon it recovers. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
