/** A key-value store on primaries and backups, with monitors that decide who is primary. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.primarybackup;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
