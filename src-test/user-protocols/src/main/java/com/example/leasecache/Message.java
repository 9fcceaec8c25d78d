package com.example.leasecache;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;

/** Clients talk to caches, and caches talk to the origin. */
sealed interface Message {
  /** Pairs an answer with its question. The incarnation is random, so a restart reuses no tag. */
  record Tag(long incarnation, long number) {}

  record Request(RequestId id, KvOperation operation) implements Message {}

  record Reply(RequestId id, KvResult result) implements Message {}

  /** A cache asks for a value and a lease on it. */
  record Fetch(NodeId client, Tag tag, String key) implements Message {}

  /** The answer to a fetch. With a term of zero, the value may be used once but not cached. */
  record Grant(NodeId client, Tag tag, Optional<String> value, Duration term) implements Message {}

  /** A cache writes through to the origin. */
  record Write(NodeId client, RequestId id, KvOperation operation) implements Message {}

  record WriteDone(NodeId client, RequestId id, KvResult result) implements Message {}

  /** The origin asks a leaseholder to approve a write. */
  record Invalidate(String key, Tag round) implements Message {}

  /** The cache has given up its lease. */
  record Approve(String key, Tag round) implements Message {}
}
