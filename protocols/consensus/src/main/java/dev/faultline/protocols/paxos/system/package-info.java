/** Paxos as a system under test: its name, what it tolerates, and how soon it recovers. */
@NullMarked
package dev.faultline.protocols.paxos.system;

import org.jspecify.annotations.NullMarked;
