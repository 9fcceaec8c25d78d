/**
 * A durable work queue: a broker leases the tasks of each account in order, and workers commit
 * their results to a store that checks fencing tokens.
 */
@NullMarked
package com.example.workqueue;

import org.jspecify.annotations.NullMarked;
