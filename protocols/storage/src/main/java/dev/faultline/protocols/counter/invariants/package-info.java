/** What counters promise. */
@NullMarked
package dev.faultline.protocols.counter.invariants;

import org.jspecify.annotations.NullMarked;
