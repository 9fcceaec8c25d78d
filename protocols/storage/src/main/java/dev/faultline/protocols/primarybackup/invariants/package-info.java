/** The invariants of primary-backup replication. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.primarybackup.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
