package dev.faultline.protocols.sharded.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.sharded.ShardAudit.OfLog;
import dev.faultline.protocols.sharded.ShardAudit.PlacementRequested;
import dev.faultline.protocols.sharded.ShardAudit.RoutesUpdated;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.ReshapeStarted;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.TestConfigs;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The violations that no overridden rule causes. */
class ShardInvariantsTest {
  private static final List<NodeId> NODES = Tier.SERVERS.numbered(4);

  private ShardedClusterSetup cluster =
      new ShardedClusterSetup(
          ShardedConfig.DEFAULT,
          NODES,
          ShardedClusterSetup.DIRECTORY.numbered(1),
          new ShardOwnershipRules());
  private final List<Shard> shards = cluster.initialShards(Topology.FLAT);
  private final Shard first = shards.getFirst();

  private String violations(Fact... facts) {
    InvariantRunner invariantRunner = new InvariantRunner(ShardInvariants.of(cluster));
    invariantRunner.on(new ServerStarted(shards, Locality.NOWHERE), NODES.getFirst(), 0, 0);
    for (int i = 0; i < facts.length; i++) {
      invariantRunner.on(facts[i], NODES.get(i), i, i);
    }
    invariantRunner.atRest(facts.length, facts.length);
    return invariantRunner.violations().stream()
        .map(Violation::message)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void routesLeaveNoGapAndRaiseTheVersion() {
    Shard half =
        new Shard(1, 2, 0, new Interval(Position.MIN, new Position(0, "k5")), first.replicas());
    assertThat(violations(new RoutesUpdated(1, List.of(half)))).contains("end at the key k5");
    assertThat(violations(new RoutesUpdated(1, List.of(first))))
        .contains("without a higher version");
  }

  @Test
  void changesFinish() {
    assertThat(violations()).isEmpty();
    assertThat(violations(new MoveStarted(1, first, NODES)))
        .isEqualTo(
            "the shard move, split or merge with the number 1 has not finished, although the faults have ended");
    assertThat(violations(new ReshapeStarted(1, List.of(first))))
        .isEqualTo(
            "the shard move, split or merge with the number 1 has not finished, although the faults have ended");
  }

  @Test
  void placementFollowsTheMembers() {
    assertThat(violations(new PlacementRequested(1, NODES.subList(0, 3))))
        .endsWith("is still on a removed server");
    assertThat(violations(new PlacementRequested(1, Tier.SERVERS.numbered(5))))
        .contains("holds at least two shards more than n5");
    assertThat(violations(new RoutesUpdated(1, List.of(first.movedTo(NODES)))))
        .endsWith("is not on exactly 3 different servers, as 'replicas' requires");
  }

  @Test
  void concurrentMovesAreLimited() {
    assertThat(
            violations(
                new MoveStarted(1, first, NODES),
                new MoveStarted(2, first, NODES),
                new MoveStarted(3, first, NODES)))
        .contains("3 moves run at once");
  }

  @Test
  void eachLogHasOneLeaderPerTerm() {
    Fact elected = new RaftFact.BecameLeader(1, 0, 0);
    OfLog<?> one = new OfLog<>(first.replicas(), elected);
    assertThat(violations(one, one)).contains("raft/election-safety");
    assertThat(violations(one, new OfLog<>(shards.get(1).replicas(), elected)))
        .doesNotContain("raft/election-safety");
  }

  @Test
  void aViolationOfALogCitesThatLogsOwnFacts() {
    InvariantRunner runner = new InvariantRunner(ShardInvariants.of(cluster));
    Fact elected = new RaftFact.BecameLeader(1, 0, 0);
    for (int i = 0; i < 3; i++) {
      runner.on(new OfLog<>(shards.get(i % 2).replicas(), elected), NODES.get(i), i, i);
    }
    assertThat(runner.violations())
        .filteredOn(violation -> violation.message().contains("raft/election-safety"))
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.message()).startsWith("the log of " + first.replicas());
          assertThat(violation.evidence())
              .containsExactly(
                  new Sighting(elected, NODES.get(0), 0, 0),
                  new Sighting(elected, NODES.get(2), 2, 2));
        });
  }

  @Test
  void aLargeRangeSplitsUnlessItsLogMayHaveNoLeader() {
    cluster =
        new ShardedClusterSetup(
            TestConfigs.with(Map.of("splitSize", Optional.of(DataSize.parse("25kB")))),
            NODES,
            cluster.directory(),
            new ShardOwnershipRules());
    assertThat(violations()).startsWith("shard 2 ").endsWith("has not split");
    assertThat(violations(new Crashed(), new Crashed())).isEmpty();
  }
}
