/**
 * Gossip in rounds, with a view of who is up: by SWIM, or by gossiped heartbeats and phi accrual.
 */
@NullMarked
package dev.faultline.protocols.gossip;

import org.jspecify.annotations.NullMarked;
