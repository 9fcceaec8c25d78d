/** Counters under their name: budget and recovery bound of each kind. */
@NullMarked
package dev.faultline.protocols.counter.system;

import org.jspecify.annotations.NullMarked;
