/**
 * Locks that only time protects: Redlock, and a lock in a file. They have no tokens and no queue.
 */
@NullMarked
package dev.faultline.protocols.timedlock;

import org.jspecify.annotations.NullMarked;
