/** Locks on a coordination service, with fencing tokens: messages, client, rules, flaws, name. */
@NullMarked
package dev.faultline.protocols.lock;

import org.jspecify.annotations.NullMarked;
