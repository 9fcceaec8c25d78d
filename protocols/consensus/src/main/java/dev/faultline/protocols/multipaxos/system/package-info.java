/** Multi-Paxos as a system under test: its name, services, rules, fault budget and recovery. */
@NullMarked
package dev.faultline.protocols.multipaxos.system;

import org.jspecify.annotations.NullMarked;
