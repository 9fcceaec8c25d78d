/** Runs the same stories on a real nginx and on the simulator. */
@NullMarked
package dev.faultline.reality;

import org.jspecify.annotations.NullMarked;
