/**
 * Viewstamped Replication (Liskov and Cowling, 2012) of a key-value store, with view changes, state
 * transfer and recovery. Replicas keep their logs on disk, so only one that has lost its disk runs
 * the recovery protocol.
 */
@NullMarked
package com.example.vr;

import org.jspecify.annotations.NullMarked;
