/** The matrix of protocols, kinds of fault and targets. */
@NullMarked
package dev.faultline.matrix;

import org.jspecify.annotations.NullMarked;
