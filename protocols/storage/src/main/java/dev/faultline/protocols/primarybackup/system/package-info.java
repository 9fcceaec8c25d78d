/** Primary and backups under their name, with budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.primarybackup.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
