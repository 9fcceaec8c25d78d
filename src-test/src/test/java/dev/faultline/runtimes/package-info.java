/** Real Maelstrom nodes in several runtimes, and nodes that misbehave. */
@NullMarked
package dev.faultline.runtimes;

import org.jspecify.annotations.NullMarked;
