/**
 * A key-value store with one durable origin and caches that hold read leases, after Gray and
 * Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency"
 * (SOSP 1989).
 */
@NullMarked
package com.example.leasecache;

import org.jspecify.annotations.NullMarked;
