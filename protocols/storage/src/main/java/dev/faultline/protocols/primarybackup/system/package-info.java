/** Primary and backups under their name, with budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.primarybackup.system;

import org.jspecify.annotations.NullMarked;
