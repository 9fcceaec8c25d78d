/** What Paxos promises, judged fact by fact: section 2 of the paper, and what it rests on. */
@NullMarked
package dev.faultline.protocols.paxos.invariants;

import org.jspecify.annotations.NullMarked;
