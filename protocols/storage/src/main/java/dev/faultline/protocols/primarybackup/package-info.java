/** A key-value store on primaries and backups, with monitors that decide who is primary. */
@NullMarked
package dev.faultline.protocols.primarybackup;

import org.jspecify.annotations.NullMarked;
