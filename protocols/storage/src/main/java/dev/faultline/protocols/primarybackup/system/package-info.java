/** The protocol {@code primary-backup}, with its fault budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.primarybackup.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
