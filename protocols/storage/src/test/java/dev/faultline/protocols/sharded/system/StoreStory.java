package dev.faultline.protocols.sharded.system;

import dev.faultline.network.Bandwidth;
import dev.faultline.protocols.sharded.ShardFact.ChunkSent;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.MoveSettings;
import dev.faultline.protocols.sharded.config.ScheduledShardChange;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableService;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.trace.Fact;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scripted run with the storage nodes n1 to n3, the directory n4, and the spares n5 and n6. */
final class StoreStory extends SteppedSimulationFixture<StoreStory> {
  private ShardedConfig config = ShardedConfig.DEFAULT;
  private ShardOwnershipRules rules = new ShardOwnershipRules();

  /** One shard of 200 values of 1 kB, which take 200 ms to copy to one node. */
  StoreStory() {
    super(TableService.NAME, 4);
    spares(2)
        .set("shards", 1)
        .set("moves", new MoveSettings(Bandwidth.parse("1MB/s"), DataSize.parse("10kB"), 2));
  }

  StoreStory set(String setting, Object value) {
    RecordShape shape = RecordShape.of(ShardedConfig.class);
    int index =
        IntStream.range(0, shape.size())
            .filter(i -> shape.name(i).equals(setting))
            .findFirst()
            .orElseThrow();
    config = (ShardedConfig) shape.with(config, index, value).orElseThrow();
    return this;
  }

  StoreStory rules(ShardOwnershipRules other) {
    rules = other;
    return this;
  }

  StoreStory moveAt(long millis, String... to) {
    return schedule(
        new ScheduledShardChange(
            Duration.ofMillis(millis),
            Optional.of("k1"),
            Optional.of(nodes(to)),
            Optional.empty(),
            Optional.empty()));
  }

  StoreStory splitAt(long millis, String key) {
    return schedule(
        new ScheduledShardChange(
            Duration.ofMillis(millis),
            Optional.empty(),
            Optional.empty(),
            Optional.of(key),
            Optional.empty()));
  }

  private StoreStory schedule(ScheduledShardChange change) {
    return set("schedule", Stream.concat(config.schedule().stream(), Stream.of(change)).toList());
  }

  StoreStory put(double millis, String key) {
    return at(millis, "c1", new TableOperation.Put(key, "a", "v" + millis));
  }

  static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }

  long bytesMoved() {
    return facts(ChunkSent.class).stream().mapToLong(ChunkSent::bytes).sum();
  }

  long firstMillis(Class<? extends Fact> fact) {
    return times(fact).getFirst() / 1_000_000;
  }

  @Override
  protected Deployment<?> system() {
    return ShardedDeployment.of(
        new ShardedClusterSetup(config, nodes("n1", "n2", "n3"), nodes("n4"), rules));
  }
}
