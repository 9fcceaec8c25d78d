package com.example.chain;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;

sealed interface Message {
  record Request(RequestId id, KvOperation operation) implements Message {}

  record Relay(NodeId client, Request request) implements Message {}

  record Reply(RequestId id, KvResult result) implements Message {}

  record Forward(long epoch, List<Store.Update> updates) implements Message {}

  record Ack(long epoch, long sequence) implements Message {}

  record Transfer(long epoch, Store.Image image) implements Message {}

  record CaughtUp(long epoch) implements Message {}

  record Heartbeat(long incarnation, long sentAt) implements Message {}

  record Grant(Heartbeat heartbeat, Chain chain) implements Message {}

  record Configure(Chain chain) implements Message {}
}
