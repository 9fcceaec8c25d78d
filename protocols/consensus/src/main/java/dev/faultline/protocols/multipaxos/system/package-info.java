/** Multi-Paxos as a system under test: its name, services, rules, fault budget and recovery. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.multipaxos.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
