package com.example.handoff;

import com.example.handoff.ShardServer.Opened;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that a shard has one owner in each epoch. */
final class Ownership extends PropertyChecker {
  private final CheckedProperty oneOwner =
      property("handoff/one-owner", "Two owners would accept conflicting writes.").mayBeIdle();
  private final Map<Fact, NodeId> owners = new LinkedHashMap<>();

  Ownership() {
    super(List.of(Opened.class));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    NodeId first = owners.computeIfAbsent(fact, opened -> node);
    oneOwner.require(
        first.equals(node), () -> first + " and " + node + " opened a shard in the same epoch");
  }
}
