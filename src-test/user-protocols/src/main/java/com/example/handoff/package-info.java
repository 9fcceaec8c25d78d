/**
 * A sharded key-value store whose coordinator periodically hands a shard from the busiest server to
 * the idlest. Shards are not replicated, so one is unavailable while its server is down.
 */
@NullMarked
package com.example.handoff;

import org.jspecify.annotations.NullMarked;
