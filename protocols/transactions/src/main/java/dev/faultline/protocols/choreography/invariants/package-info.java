/** What services promise that hear of each other by events. */
@NullMarked
package dev.faultline.protocols.choreography.invariants;

import org.jspecify.annotations.NullMarked;
