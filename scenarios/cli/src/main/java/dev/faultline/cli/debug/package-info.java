/** A run in the hands of a person: step by step, back, and by other ways than its own. */
@NullMarked
package dev.faultline.cli.debug;

import org.jspecify.annotations.NullMarked;
