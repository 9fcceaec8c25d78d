package dev.faultline.protocols.consensus.system;

import dev.faultline.check.Sometimes;
import dev.faultline.protocols.consensus.ConsensusFact.TookOver;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** A coverage goal: a member took over its group from an unresponsive leader. */
final class GroupTakeoverCoverageGoal implements Sometimes {
  @Override
  public String name() {
    return ConsensusProtocol.NAME + "/group-taken-over";
  }

  @Override
  public boolean required() {
    return false;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(TookOver.class);
  }

  @Override
  public boolean happens(Fact fact, NodeId node) {
    return true;
  }
}
