/**
 * A transactional outbox: a database stores an event with each write, the relay that holds a lease
 * publishes the events to a broker, and an idempotent consumer applies each once and in order.
 */
@NullMarked
package com.example.outbox;

import org.jspecify.annotations.NullMarked;
