/** What two-phase commit promises, beside the rules of atomic commitment. */
@NullMarked
package dev.faultline.protocols.twophase.invariants;

import org.jspecify.annotations.NullMarked;
