/** Locks that rely on timing alone: Redlock and a lock file. They have no fencing and no queue. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.timedlock;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
