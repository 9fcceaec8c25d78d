/**
 * A key-value store with chain replication (van Renesse and Schneider, OSDI 2004), to which epochs
 * and leases add safety when the master suspects a server that still runs.
 */
@NullMarked
package com.example.chain;

import org.jspecify.annotations.NullMarked;
