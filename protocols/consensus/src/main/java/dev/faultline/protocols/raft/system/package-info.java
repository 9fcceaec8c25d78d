/** Connects Raft to the simulator: its name, services, fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.raft.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
