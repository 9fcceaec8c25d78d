/** What Multi-Paxos promises: Simple, sections 2 and 3. */
@NullMarked
package dev.faultline.protocols.multipaxos.invariants;

import org.jspecify.annotations.NullMarked;
