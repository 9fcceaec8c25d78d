/** What consensus by groups promises on top of what Paxos promises. */
@NullMarked
package dev.faultline.protocols.consensus.invariants;

import org.jspecify.annotations.NullMarked;
