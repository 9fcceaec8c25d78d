/** What a coordination service and its recipes promise. */
@NullMarked
package dev.faultline.protocols.coordination.invariants;

import org.jspecify.annotations.NullMarked;
