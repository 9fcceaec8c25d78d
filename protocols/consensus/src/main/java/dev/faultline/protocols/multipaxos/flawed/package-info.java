/** Published bugs of Multi-Paxos: each the correct rules with one of them broken. */
@NullMarked
package dev.faultline.protocols.multipaxos.flawed;

import org.jspecify.annotations.NullMarked;
