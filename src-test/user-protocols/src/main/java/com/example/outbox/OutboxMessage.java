package com.example.outbox;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;

sealed interface OutboxMessage {
  /** A row of the outbox table. Its id is that of the request which wrote it. */
  record Event(long sequence, RequestId id, String key, String value) {}

  /** Identifies one cycle of polling and publishing by one incarnation of a relay. */
  record Cycle(long instance, long number) {}

  record Request(RequestId id, KvOperation operation) implements OutboxMessage {}

  record Reply(RequestId id, KvResult result) implements OutboxMessage {}

  /** Deletes the published rows, acquires or renews the lease, and selects the next rows. */
  record Poll(Cycle cycle, long publishedUpTo) implements OutboxMessage {}

  record Rows(Cycle cycle, long epoch, List<Event> events) implements OutboxMessage {}

  record LeaseDenied(Cycle cycle) implements OutboxMessage {}

  record Publish(Cycle cycle, long epoch, List<Event> events) implements OutboxMessage {}

  record PublishAck(Cycle cycle) implements OutboxMessage {}

  record Fenced(Cycle cycle) implements OutboxMessage {}

  /** Asks for the events from an offset on, and releases the earlier ones. */
  record Fetch(long offset) implements OutboxMessage {}

  record Records(long offset, List<Event> events) implements OutboxMessage {}
}
