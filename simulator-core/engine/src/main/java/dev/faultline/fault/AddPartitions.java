package dev.faultline.fault;

import dev.faultline.order.OrderOutcome;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The admin command {@code kafka-topics --alter --partitions}. */
public record AddPartitions(
    @About("The name of the topic.") String topic,
    @About("The number of partitions afterwards.") int to)
    implements Effect {

  /** An {@link Administrator} that also executes this command. */
  public interface Executor {
    /** Like {@link Administrator#carryOut}. */
    void carryOut(AddPartitions command, Consumer<OrderOutcome> done);
  }

  @Override
  public FaultKind kind() {
    return FaultKind.ADD_PARTITIONS;
  }

  @Override
  public String label(String names) {
    return "add partitions to " + topic + ", up to " + to;
  }

  @Override
  public boolean isLasting() {
    return false;
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return world.order(List.of(this), whenOver);
  }
}
