/** Raft or Multi-Paxos inside another system, whichever its scenario says. */
@NullMarked
package dev.faultline.protocols.logs;

import org.jspecify.annotations.NullMarked;
