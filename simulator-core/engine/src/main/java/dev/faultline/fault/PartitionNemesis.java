package dev.faultline.fault;

import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Alternates between a partition of one of the {@link JepsenPartitions} and a healed network, as
 * the partition package of {@code jepsen.nemesis.combined} does. Each partition is injected and
 * recorded as a separate fault.
 */
@About("Partitions the servers in random shapes and heals them in turn, as Jepsen does.")
public record PartitionNemesis(
    @About("The mean length of a partition, and of the time between two.") Duration interval)
    implements CustomFaultEffect {
  public static final String KEY = "partitionNemesis";

  public PartitionNemesis {
    Require.atLeast(Duration.ofMillis(1), "interval", interval);
    Require.withinADay("interval", interval);
  }

  @Override
  public String kind() {
    return KEY;
  }

  @Override
  public String label(String names) {
    return "random partitions";
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
    throw new IllegalStateException(
        "a partition nemesis must be expanded by the fault injector, not applied directly");
  }
}
