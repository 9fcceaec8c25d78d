/** Notices programs that reach out of the simulation: to real clocks, chance and threads. */
@NullMarked
package dev.faultline.outside;

import org.jspecify.annotations.NullMarked;
