package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** Holds the thread that has reached a {@link CallTrigger}, while its process goes on. */
public record ThreadStall(Target target) implements Effect {

  @Override
  public FaultKind kind() {
    return FaultKind.STALL;
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return world.stall(nodes);
  }
}
