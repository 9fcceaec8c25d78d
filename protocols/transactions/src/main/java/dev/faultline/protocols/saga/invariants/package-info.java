/** What orchestrated sagas promise, beside the rules of all long transactions. */
@NullMarked
package dev.faultline.protocols.saga.invariants;

import org.jspecify.annotations.NullMarked;
