package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.order.Release;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What can be asked of any effect is found in its components, wherever they are. */
class EffectTest {
  @Test
  @DisplayName("a rolling restart has a turn for each batch that starts while it lasts")
  void schedulesTurns() {
    var rolling =
        new Effect.RollingRestart(
            new Effect.Kill(new Target.All()), Duration.ofSeconds(1), Duration.ofSeconds(3), 2);
    List<NodeId> nodes = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    var first =
        new Effect.RollingRestart.Turn(Duration.ZERO, Duration.ofSeconds(1), nodes.subList(0, 2));
    var second =
        new Effect.RollingRestart.Turn(
            Duration.ofSeconds(3), Duration.ofSeconds(4), nodes.subList(2, 3));

    assertThat(rolling.turns(nodes, Optional.empty())).containsExactly(first, second);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ofMillis(3001))))
        .containsExactly(first, second);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ofSeconds(3)))).containsExactly(first);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ZERO))).containsExactly(first);
    assertThat(rolling.turns(List.of(), Optional.empty())).isEmpty();
  }

  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Target LEADER = new Target.Leader();
  private static final Target SECOND = new Target.Named(List.of(N2));

  @Test
  void anotherTargetLeavesTheRestAsItIs() {
    Duration by = Duration.ofMillis(3);
    assertThat(new Effect.Slow(LEADER, 2.5, by).aimedAt(SECOND))
        .isEqualTo(new Effect.Slow(SECOND, 2.5, by));
    assertThat(new Effect.Crash(LEADER, true).aimedAt(SECOND))
        .isEqualTo(new Effect.Crash(SECOND, true));
  }

  @Test
  void theTargetOfACutIsThatOfThePartition() {
    Effect isolation = new Effect.Partition(new Cut.Isolate(LEADER));
    assertThat(isolation.aim()).contains(LEADER);
    assertThat(isolation.aimedAt(SECOND)).isEqualTo(new Effect.Partition(new Cut.Isolate(SECOND)));
  }

  @Test
  void linksAreNoTarget() {
    Effect clog = new Effect.Clog(LinkEnd.of(N1), LinkEnd.of(N2));
    assertThat(clog.aim()).isEmpty();
    assertThat(clog.aimedAt(LEADER)).isEqualTo(clog);
  }

  @Test
  void nodesAreNamedAnywhere() {
    assertThat(new Effect.Clog(LinkEnd.of(N1), LinkEnd.of(N2)).named()).containsExactly(N1, N2);
    assertThat(new Effect.Order(new AdminRequest.Replace(Optional.of(N1)), SECOND).named())
        .containsExactly(N1, N2);
    assertThat(
            new Effect.Partition(
                    new Cut.Links(List.of(new Cut.Link(LinkEnd.of(N2), LinkEnd.of(N1)))))
                .named())
        .containsExactly(N2, N1);
    assertThat(new Effect.Pause(LEADER).named()).isEmpty();
  }

  /** Asserts an effect's key, whether it lasts, and the facts that its label has to carry. */
  private static void assertIs(Effect effect, String key, boolean duration, String... facts) {
    assertThat(effect.kind().word()).isEqualTo(key);
    assertThat(effect.isLasting()).as(key).isEqualTo(duration);
    assertThat(effect.label("n2")).contains(facts);
  }

  @Test
  void eachEffectHasItsKeyAndOnlyThoseThatActOnceDoNotLast() {
    Duration second = Duration.ofSeconds(1);
    List<NodeId> first = List.of(N1);
    var rolling = new Effect.RollingRestart(new Effect.Kill(SECOND), second, second, 1);
    Release broken = new Release(false, Share.ALL, 1, Optional.empty(), false);

    assertIs(new Effect.Crash(SECOND, true), "wipe", true, "n2");
    assertIs(new Effect.Stop(SECOND, second), "stop", true, "n2");
    assertIs(new Effect.Upgrade(SECOND), "upgrade", true, "n2");
    assertIs(new Effect.Slow(SECOND, 1e6, second), "slow", true, "n2");
    assertIs(new Effect.SlowDisk(SECOND, 2), "disk", true, "slow", "n2");
    assertIs(new SlowSyncs(SECOND, second), "disk", true, "slow", "n2");
    assertIs(new Effect.FailSyncs(SECOND), "disk", true, "failing", "n2");
    assertIs(new Effect.FullDisk(SECOND), "disk", true, "full", "n2");
    assertIs(new Effect.CorruptDisk(SECOND, Share.ALL), "disk", false, "corrupt", "n2");
    assertIs(new Effect.ClockDrift(SECOND, Drift.parse("10%")), "clock", true, "10%", "n2");
    assertIs(new Effect.ClockJump(SECOND, second), "clock", false, "1s", "n2");
    assertIs(new Effect.Errors(SECOND, Share.ALL), "errors", true, "100%", "n2");
    assertIs(new Effect.Traitor(SECOND, List.of()), "traitor", true, "n2");
    assertIs(new Effect.Rollout(N1, broken), "rollout", true, "n1", "100% errors");
    assertIs(new Effect.Order(new AdminRequest.Add(true), SECOND), "add", true, "n2", "learner");
    assertIs(new Effect.Order(new AdminRequest.Remove(), SECOND), "remove", true, "n2");
    assertIs(new Effect.Clog(LinkEnd.of(first), LinkEnd.of(first)), "clog", true, "n1");
    assertIs(
        new MessageClog(LinkEnd.of(first), LinkEnd.of(first), "Vote"), "clog", true, "Vote", "n1");
    assertIs(new ThreadStall(SECOND), "stall", true, "n2");
    assertIs(rolling, "rollingRestart", true, "n2");
    assertIs(new GatedRollingRestart(rolling), "rollingRestart", true, "n2");
    assertIs(new PartitionNemesis(second), "partitionNemesis", true, "partitions");
    assertIs(new AddPartitions("events", 6), "addPartitions", false, "events", "6");
    assertIs(new ConnectionReset(first, first, Optional.of(80)), "reset", false, "80");
    Map.of(
            "delay",
            new Effect.Fate.Delay(second),
            "duplicate",
            new Effect.Fate.Duplicate(second),
            "corrupt",
            new Effect.Fate.Corrupt())
        .forEach((key, fate) ->
            assertIs(
                new Effect.MessageFault(
                    fate, LinkEnd.of(first), LinkEnd.of(first), Optional.of("Vote"), 1),
                key,
                false,
                "Vote"));
  }

  @Test
  void newerKindsOfEffectAreToldApartByTheirParameters() {
    Effect slow = new SlowSyncs(SECOND, Duration.ofSeconds(1));
    Effect stall = new ThreadStall(SECOND);

    assertThat(new ThreadStall(LEADER).aimedAt(SECOND)).isEqualTo(stall).isNotEqualTo(slow);
    assertThat(List.of(slow, new Effect.SlowDisk(SECOND, 2))).allMatch(SlowSyncs::isSlowDisk);
    assertThat(SlowSyncs.isSlowDisk(stall)).isFalse();
  }

  @Test
  void aCommandChangesTheVotersAsItsSuccessWould() {
    NodeId spare = NodeId.of("n3");

    assertThat(votersAfter(new AdminRequest.Add(false), spare)).containsExactly(N1, N2, spare);
    assertThat(votersAfter(new AdminRequest.Add(true), spare)).containsExactly(N1, N2);
    assertThat(votersAfter(new AdminRequest.Remove(), N1)).containsExactly(N2);
    assertThat(votersAfter(new AdminRequest.Replace(Optional.of(spare)), N1))
        .containsExactly(N2, spare);
    assertThat(votersAfter(new AdminRequest.Members(), spare)).containsExactly(spare);
  }

  private static Set<NodeId> votersAfter(AdminRequest ask, NodeId server) {
    Set<NodeId> voters = new TreeSet<>(List.of(N1, N2));
    ask.carryOut(List.of(server), voters);
    return voters;
  }

  @Test
  void aTargetIsOneServerOnlyIfNoChoiceGivesMore() {
    List<List<NodeId>> singles = List.of(List.of(N1), List.of(N2));

    assertThat(
            List.of(
                LEADER,
                new Target.RandomNodes(1),
                new Target.RandomOf(1, "g"),
                new Target.RandomSets(1, singles)))
        .allMatch(Target::isOne);
    assertThat(
            List.of(
                new Target.All(),
                new Target.RandomNodes(2),
                new Target.RandomOf(2, "g"),
                new Target.RandomSets(2, singles),
                new Target.RandomSets(1, List.of(List.of(N1, N2)))))
        .noneMatch(Target::isOne);
  }

  @Test
  void parametersOutsideTheirRangeAreRejected() {
    Duration zero = Duration.ZERO;
    Duration second = Duration.ofSeconds(1);
    Duration negative = second.negated();
    Duration days = Duration.ofDays(2);
    Effect kill = new Effect.Kill(SECOND);
    FaultRule.Trigger sync =
        new FaultRule.DiskReached(StartCondition.DiskPoint.AFTER_SYNC, Optional.empty());
    List<Supplier<Object>> invalid =
        List.of(
            () -> new Effect.Stop(SECOND, zero),
            () -> new Effect.Stop(SECOND, days),
            () -> new Effect.RollingRestart(new Effect.Pause(SECOND), second, second, 1),
            () -> new Effect.RollingRestart(kill, zero, second, 1),
            () -> new Effect.RollingRestart(kill, second, days, 1),
            () -> new Effect.RollingRestart(kill, second, zero, 1),
            () -> new Effect.RollingRestart(kill, second, second, 0),
            () ->
                new Effect.MessageFault(
                    new Effect.Fate.Drop(), LinkEnd.any(), LinkEnd.any(), Optional.empty(), 0),
            () -> new SlowSyncs(SECOND, zero),
            () -> new SlowSyncs(SECOND, days),
            () -> new PartitionNemesis(zero),
            () -> new PartitionNemesis(days),
            () -> new ConnectionReset(List.of(), List.of(), Optional.of(65_536)),
            () -> new Target.RandomOf(0, "g"),
            () -> new Target.RandomSets(0, List.of()),
            () -> new FaultRule.Every(second, negative, Optional.empty()),
            () -> new FaultRule.AtRandom(new Rate(1), negative, zero, Optional.empty()),
            () -> new FaultRule.AtRandom(new Rate(1), zero, negative, Optional.empty()),
            () -> new FaultRule.Each(sync, Share.ALL, negative, zero, Optional.empty()),
            () -> new FaultRule.Each(sync, Share.ALL, zero, negative, Optional.empty()));

    assertThat(invalid)
        .allSatisfy(each -> assertThatIllegalArgumentException().isThrownBy(each::get));
  }
}
