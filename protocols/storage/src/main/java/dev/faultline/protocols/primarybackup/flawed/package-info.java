/** Known ways to get failover wrong. */
@NullMarked
package dev.faultline.protocols.primarybackup.flawed;

import org.jspecify.annotations.NullMarked;
