/** Connects Paxos to the simulator: its name, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
