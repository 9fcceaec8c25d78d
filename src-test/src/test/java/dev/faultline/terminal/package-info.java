/** The default output of the commands, on real protocols. */
@NullMarked
package dev.faultline.terminal;

import org.jspecify.annotations.NullMarked;
