/** Bugs of counters that can be switched on. */
@NullMarked
package dev.faultline.protocols.counter.flawed;

import org.jspecify.annotations.NullMarked;
