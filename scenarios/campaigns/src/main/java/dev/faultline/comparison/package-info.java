/** Several systems under the same circumstances. */
@NullMarked
package dev.faultline.comparison;

import org.jspecify.annotations.NullMarked;
