/**
 * Locks that only time protects: Redlock, and a lock in a file. They have no tokens and no queue.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.timedlock;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
