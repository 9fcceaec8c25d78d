/** What primaries and backups promise. */
@NullMarked
package dev.faultline.protocols.primarybackup.invariants;

import org.jspecify.annotations.NullMarked;
