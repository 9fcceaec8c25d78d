package com.example.isr;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

sealed interface Msg {
  /** What a replica logs. */
  sealed interface Change {}

  /** The version counts all changes; the term counts those that start a primary. */
  record Config(long version, long term, NodeId primary, List<NodeId> isr) implements Msg, Change {}

  record Entry(long seq, Done done, Optional<Pair> write) implements Change {}

  record Image(long term, long seq, List<Pair> data, List<Done> replies) implements Change {}

  record Pair(String key, String value) {}

  record Request(RequestId id, KvOperation op) implements Msg {}

  record Done(RequestId id, KvResult result) implements Msg {}

  record Redirect(RequestId id, Optional<NodeId> primary) implements Msg {}

  record Propose(Config next) implements Msg {}

  /** Also the heartbeat, and a request for a lease that runs from {@code sentAt}. */
  record Prepare(Config config, long sentAt, List<Entry> entries) implements Msg {}

  record Transfer(Config config, long sentAt, Image image) implements Msg {}

  record Ack(long term, long seq, long sentAt) implements Msg {}
}
