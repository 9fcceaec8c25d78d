/** The workers of a node, the queue in front of them, and how loaded they are. */
@NullMarked
package dev.faultline.work;

import org.jspecify.annotations.NullMarked;
