/** Well-known bugs of Paxos implementations, each as one broken rule. */
@NullMarked
package dev.faultline.protocols.paxos.flawed;

import org.jspecify.annotations.NullMarked;
