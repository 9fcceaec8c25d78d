/** Checks this build against what the releases left in {@code src-test/compat}. */
@NullMarked
package dev.faultline.compat;

import org.jspecify.annotations.NullMarked;
