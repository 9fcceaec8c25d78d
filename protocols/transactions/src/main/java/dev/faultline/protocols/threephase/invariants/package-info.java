/** What three-phase commit promises beside what all atomic commitment does. */
@NullMarked
package dev.faultline.protocols.threephase.invariants;

import org.jspecify.annotations.NullMarked;
