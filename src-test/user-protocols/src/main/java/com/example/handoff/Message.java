package com.example.handoff;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A move is Freeze, Transfer, Staged and Table. Each attempt has an epoch of its own. */
sealed interface Message {
  record Request(RequestId id, KvOperation operation) implements Message {}

  record Reply(RequestId id, KvResult result) implements Message {}

  record Redirect(RequestId id, Optional<NodeId> owner) implements Message {}

  /** A server's heartbeat, with the number of requests since the last one. */
  record Load(int requests) implements Message {}

  record Freeze(int shard, long epoch, NodeId target) implements Message {}

  record Transfer(int shard, long epoch, List<Shard.Value> values, List<Reply> replies)
      implements Message {}

  record Staged(int shard, long epoch) implements Message {}

  record Table(List<Coordinator.Assignment> assignments) implements Message {}
}
