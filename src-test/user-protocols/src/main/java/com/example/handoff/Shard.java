package com.example.handoff;

import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one server has of one shard. */
final class Shard {
  /** FROZEN and STAGED are the two ends of a move whose outcome the server does not know yet. */
  enum Phase {
    ABSENT,
    SERVING,
    FROZEN,
    STAGED
  }

  record Value(String key, String value) {}

  final Map<String, String> values = new TreeMap<>();
  final ReplyCache<KvResult> replies = new ReplyCache<>();
  Phase phase = Phase.ABSENT;
  long epoch;

  /** Where to send clients. It is not durable, and may be out of date. */
  NodeId ownerHint;

  Shard(NodeId ownerHint) {
    this.ownerHint = ownerHint;
  }

  Message.Transfer export(int number) {
    List<Value> copy =
        values.entrySet().stream().map(e -> new Value(e.getKey(), e.getValue())).toList();
    return new Message.Transfer(
        number, epoch, copy, List.copyOf(replies.snapshot(Message.Reply::new)));
  }

  void clear() {
    values.clear();
    replies.clear();
  }
}
