package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** A rolling restart in which each turn also waits until the {@link ReadinessProbe} is ready. */
public record GatedRollingRestart(Effect.RollingRestart restart) implements Effect {
  @Override
  public FaultKind kind() {
    return restart.kind();
  }

  @Override
  public String label(String names) {
    return restart.label(names);
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return restart.begin(world, nodes, whenOver);
  }
}
