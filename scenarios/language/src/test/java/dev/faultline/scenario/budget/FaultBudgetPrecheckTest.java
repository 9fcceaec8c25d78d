package dev.faultline.scenario.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Sections;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Five servers that tolerate two stopped ones, for a minute, under all kinds of faults. */
class FaultBudgetPrecheckTest {
  private final List<FaultAction> actions = new ArrayList<>();
  private final List<FaultRule> rules = new ArrayList<>();
  private final SequencedMap<String, Budgets.Group> groups = new LinkedHashMap<>();
  private boolean replayed;

  private static final Target TWO = new Target.RandomNodes(2);

  private static Target nodes(String... names) {
    return new Target.Named(ids(names));
  }

  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }

  private static Budgets.Group group(int budgetOf, String... servers) {
    return new Budgets.Group(ids(servers), FaultBudget.majority(budgetOf), true);
  }

  private static Effect crash(Target target) {
    return new Effect.Crash(target, false);
  }

  private static Effect cut(Cut cut) {
    return new Effect.Partition(cut);
  }

  private void at(int seconds, int duration, Effect effect) {
    actions.add(
        new FaultAction(
            "f" + actions.size(),
            new StartCondition.At(Duration.ofSeconds(seconds)),
            duration == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(duration)),
            effect));
  }

  private void every(int period, int duration, Effect effect) {
    rules.add(
        new FaultRule(
            "r" + rules.size(),
            new FaultRule.Every(
                Duration.ofSeconds(period), Duration.ofSeconds(1), Optional.empty()),
            duration == 0
                ? Optional.empty()
                : Optional.of(DurationRange.parse("1s.." + duration + "s")),
            effect));
  }

  /** Until 9 s, whenever a fact is reported: a second later. */
  private void each(Effect effect) {
    rules.add(
        new FaultRule(
            "r" + rules.size(),
            new FaultRule.Each(
                new FaultRule.EventOccurred(
                    new FactTrigger("Voted"), Optional.empty(), DurationRange.parse("1s")),
                Share.ALL,
                Duration.ZERO,
                Duration.ofSeconds(3),
                Optional.of(Duration.ofSeconds(9))),
            Optional.of(DurationRange.parse("1s..2s")),
            effect));
  }

  private void random(Effect effect) {
    rules.add(
        new FaultRule(
            "r" + rules.size(),
            new FaultRule.AtRandom(
                Rate.parse("1/s"), Duration.ZERO, Duration.ofSeconds(3), Optional.empty()),
            Optional.of(DurationRange.parse("1s..2s")),
            effect));
  }

  private List<String> warnings(FaultBudget budget) {
    LinkSettings link =
        new LinkSettings(
            new Distribution.Constant(Duration.ofMillis(1)),
            Share.NONE,
            Share.NONE,
            Share.NONE,
            Optional.empty(),
            false,
            Optional.empty());
    RunSettings settings =
        new RunSettings(
            1,
            RandomnessOverrides.PLAIN,
            Duration.ofSeconds(60),
            IntStream.rangeClosed(1, 5).mapToObj(i -> NodeId.of("n" + i)).toList(),
            List.of(),
            Optional.empty(),
            new NetworkSettings(link, List.of(), true),
            DiskSettings.DEFAULT,
            ClockSettings.TRUE,
            Optional.empty(),
            actions,
            rules,
            Optional.empty(),
            List.of(),
            replayed,
            HealingPolicy.ALL,
            RunSettings.Bounds.DEFAULT,
            Duration.ZERO,
            Retention.FULL,
            Sections.NONE);
    return FaultBudgetPrecheck.warnings(
        settings,
        "raft",
        members ->
            members.size() == 5
                ? new Budgets(budget, groups)
                : new Budgets(FaultBudget.majority(members.size()), new LinkedHashMap<>()));
  }

  private List<String> warnings() {
    return warnings(FaultBudget.majority(5));
  }

  private static String stops(int nodes, String when) {
    return "the faults can stop " + nodes + " of 5 nodes at " + when + "; raft tolerates 2";
  }

  @Test
  void aGroupAndTheWholeSystemDoNotRepeatAWarning() {
    groups.put("participants", group(3, "n1", "n2", "n3"));
    at(1, 1, new Effect.Crash(nodes("n1", "n2", "n3"), true));

    assertThat(warnings())
        .containsExactly(
            "the faults can stop 3 of 3 participants at 1 s; raft tolerates 1",
            "the faults can wipe 3 of 5 disks; raft tolerates 0");
  }

  @Test
  void twoNamesForTheSameServersGetOneWarning() {
    groups.put("replicas", group(3, "n1", "n2", "n3"));
    groups.put("database", group(3, "n1", "n2", "n3"));
    at(1, 1, crash(nodes("n1", "n2", "n3")));

    assertThat(warnings())
        .containsExactly("the faults can stop 3 of 3 replicas at 1 s; raft tolerates 1");
  }

  @Test
  void withoutFaultsNothingIsSaid() {
    assertThat(warnings()).isEmpty();
  }

  @Test
  void asManyAsToleratedIsFine() {
    at(5, 10, crash(nodes("n1", "n2")));
    at(20, 10, crash(new Target.Minority()));
    at(40, 10, cut(new Cut.Groups(List.of(ids("n1", "n2"), ids("n3", "n4", "n5")))));

    assertThat(warnings()).isEmpty();
  }

  @Test
  void overlappingFaultsAddUpFromTheirOverlapOn() {
    at(10, 15, cut(new Cut.Groups(List.of(ids("n1", "n2"), ids("n3", "n4", "n5")))));
    at(16, 3, crash(new Target.Leader()));

    assertThat(warnings()).containsExactly(stops(3, "16 s"));
  }

  @Test
  void faultsThatMeetDoNotOverlap() {
    at(10, 6, crash(nodes("n1", "n2")));
    at(16, 3, crash(nodes("n3")));

    assertThat(warnings()).isEmpty();
  }

  @Test
  void theSameNodeCountsOnce() {
    at(10, 6, crash(nodes("n1", "n2")));
    at(12, 6, new Effect.Pause(nodes("n2")));
    at(13, 6, cut(new Cut.Isolate(nodes("n1"))));

    assertThat(warnings()).isEmpty();
  }

  @Test
  void theWorstMomentIsNamed() {
    at(10, 6, crash(new Target.Majority()));
    at(20, 6, crash(new Target.All()));

    assertThat(warnings()).containsExactly(stops(5, "20 s"));
  }

  @Test
  void aFaultWithoutAnEndLastsToTheEnd() {
    at(5, 0, crash(nodes("n1", "n2")));
    at(50, 1, crash(new Target.Follower()));

    assertThat(warnings()).containsExactly(stops(3, "50 s"));
  }

  @Test
  void whatWaitsForAFactCanComeAtTheWorstMoment() {
    actions.add(
        new FaultAction(
            "f",
            new StartCondition.OnEvent(
                new FactTrigger("BecameLeader"), Optional.empty(), 1, Duration.ZERO),
            Optional.of(Duration.ofMillis(1)),
            crash(new Target.Leader())));
    at(30, 1, crash(nodes("n1", "n2")));

    assertThat(warnings()).containsExactly(stops(3, "30 s"));
  }

  @Test
  void whatCanComeAtAnyTimeIsSaidWithoutATime() {
    at(0, 1, crash(nodes("n1", "n2", "n3")));

    assertThat(warnings()).containsExactly("the faults can stop 3 of 5 nodes; raft tolerates 2");
  }

  @Test
  void aRegularRuleOverlapsWithItself() {
    every(10, 9, crash(TWO));
    assertThat(warnings()).isEmpty();

    every(5, 6, crash(new Target.Follower()));
    assertThat(warnings()).containsExactly(stops(4, "6 s"));
  }

  @Test
  void aRuleThatWaitsForFactsStrikesOneServerAtATimeWheneverItMay() {
    each(crash(new Target.Reporter()));
    at(3, 1, crash(nodes("n1", "n2")));
    at(12, 1, crash(nodes("n1", "n2")));
    assertThat(warnings()).isEmpty();

    at(11, 1, crash(nodes("n1", "n2")));
    assertThat(warnings()).containsExactly(stops(3, "11 s"));
  }

  @Test
  void aRandomRuleStrikesOnceAtATime() {
    random(crash(TWO));
    assertThat(warnings()).isEmpty();

    at(7, 1, new Effect.Pause(nodes("n1")));
    assertThat(warnings()).containsExactly(stops(3, "7 s"));
  }

  @Test
  void aRecordingHasNoRules() {
    replayed = true;
    random(crash(new Target.All()));

    assertThat(warnings()).isEmpty();
  }

  @Test
  void partitionsLeaveWhoHearsMost() {
    at(1, 1, cut(new Cut.Groups(List.of(ids("n1"), ids("n2", "n3"), ids("n4", "n5")))));
    assertThat(warnings()).containsExactly(stops(3, "1 s"));
  }

  @Test
  void aBridgeKeepsSomebodyConnectedToAll() {
    at(1, 1, cut(new Cut.Bridge(nodes("n3"))));
    at(5, 1, cut(new Cut.Bridge(new Target.RandomNodes(1))));
    assertThat(warnings()).isEmpty();

    at(1, 1, crash(nodes("n3")));
    assertThat(warnings()).containsExactly(stops(3, "1 s"));
  }

  @Test
  void inARingOfFiveEachHearsTwoOthers() {
    at(1, 1, cut(new Cut.Ring()));
    assertThat(warnings()).isEmpty();

    at(1, 1, crash(nodes("n1")));
    assertThat(warnings()).isEmpty();

    at(1, 1, crash(nodes("n3")));
    assertThat(warnings()).containsExactly(stops(3, "1 s"));
  }

  @Test
  void aLinkThatWorksOneWayIsNoLink() {
    at(1, 1, cut(new Cut.OneWay(LinkEnd.of(ids("n1", "n2")), LinkEnd.of(ids("n3", "n4", "n5")))));
    assertThat(warnings()).isEmpty();

    at(
        1,
        1,
        cut(
            new Cut.Links(
                List.of(new Cut.Link(LinkEnd.of(NodeId.of("n3")), LinkEnd.of(NodeId.of("n4")))))));
    at(
        1,
        1,
        cut(
            new Cut.Links(
                List.of(new Cut.Link(LinkEnd.of(NodeId.of("n3")), LinkEnd.of(NodeId.of("n5")))))));
    at(
        1,
        1,
        cut(
            new Cut.Links(
                List.of(new Cut.Link(LinkEnd.of(NodeId.of("n4")), LinkEnd.of(NodeId.of("n5")))))));
    assertThat(warnings()).containsExactly(stops(3, "1 s"));
  }

  @Test
  void splitsLeaveTheGreaterSide() {
    at(1, 1, cut(new Cut.Split(new Target.Majority())));
    at(5, 1, cut(new Cut.Split(nodes("n1", "n2", "n3"))));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void clientsAreInNobodysWay() {
    at(1, 1, cut(new Cut.Groups(List.of(ids("c1", "c2", "n1"), ids("n2", "n3", "n4", "n5")))));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aFailingDiskStopsItsNode() {
    at(1, 1, new Effect.FailSyncs(nodes("n1")));
    at(1, 1, new Effect.FullDisk(nodes("n2", "n3")));
    assertThat(warnings()).containsExactly(stops(3, "1 s"));
  }

  @Test
  void lostDisksAddUpOverTheWholeRun() {
    at(1, 1, new Effect.Crash(nodes("n1"), true));
    at(9, 1, new Effect.Crash(nodes("n1", "n2"), true));
    assertThat(warnings()).containsExactly("the faults can wipe 2 of 5 disks; raft tolerates 0");

    random(new Effect.Crash(new Target.Follower(), true));
    assertThat(warnings()).contains("the faults can wipe 5 of 5 disks; raft tolerates 0");
  }

  @Test
  void clocksAndDisksMatterToWhomTheyMatter() {
    at(2, 1, new Effect.ClockJump(nodes("n1"), Duration.ofSeconds(1)));
    at(3, 1, new Effect.ClockDrift(nodes("n1"), Drift.parse("1%")));
    at(4, 1, new Effect.CorruptDisk(nodes("n1"), Share.parse("1%")));

    assertThat(warnings(new FaultBudget(2, 0, new ClockAssumption.None(), true))).isEmpty();
    assertThat(
            warnings(
                new FaultBudget(2, 0, new ClockAssumption.Rates(Drift.parse("200ppm")), false)))
        .containsExactly(
            "the faults can change the rate of clocks at 3 s; raft relies on a drift of at most"
                + " 200ppm",
            "the faults can corrupt data on disks at 4 s; raft does not tolerate that");
  }

  @Test
  void whoLostItsDiskIsOutUntilAnOrderNamesIt() {
    FaultBudget budget = new FaultBudget(2, 3, new ClockAssumption.None(), false);
    at(1, 1, new Effect.Crash(nodes("n1"), true));
    at(3, 1, new Effect.Crash(nodes("n2"), true));
    at(5, 1, new Effect.Crash(nodes("n3"), true));
    assertThat(warnings(budget)).containsExactly(stops(3, "5 s"));

    at(4, 1, new Effect.Order(new AdminRequest.Replace(Optional.empty()), nodes("n2")));
    assertThat(warnings(budget)).isEmpty();
  }

  @Test
  void aDiskCountsAsLostUntilAnOrderNamesItsServer() {
    FaultBudget budget = new FaultBudget(1, 1, new ClockAssumption.None(), false);
    at(1, 1, new Effect.Crash(nodes("n1"), true));
    at(5, 1, new Effect.Crash(nodes("n2"), true));
    assertThat(warnings(budget)).contains("the faults can wipe 2 of 5 disks; raft tolerates 1");

    at(4, 1, order(new AdminRequest.Replace(Optional.of(NodeId.of("n6"))), "n1"));
    assertThat(warnings(budget)).isEmpty();
  }

  @Test
  void aCommandBeforeAWipeDoesNotRepairIt() {
    at(1, 1, order(new AdminRequest.Add(true), "n1"));
    at(5, 1, new Effect.Crash(nodes("n1"), true));
    at(9, 1, new Effect.Crash(nodes("n2"), true));

    assertThat(warnings(new FaultBudget(2, 1, new ClockAssumption.None(), false)))
        .anyMatch(warning -> warning.startsWith("the faults can wipe 2 of"));
  }

  @Test
  void membersThatWereAddedCarryMore() {
    at(20, 10, crash(nodes("n1", "n2", "n3")));
    assertThat(warnings()).containsExactly(stops(3, "20 s"));

    at(5, 1, order(new AdminRequest.Add(true), "n6", "n7"));
    assertThat(warnings()).containsExactly(stops(3, "20 s"));

    at(10, 1, order(new AdminRequest.Add(false), "n6", "n7"));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void membersThatWereAddedCanStop() {
    at(5, 1, order(new AdminRequest.Add(false), "n6"));
    at(20, 10, crash(nodes("n1", "n2", "n6")));

    assertThat(warnings())
        .containsExactly("the faults can stop 3 of 6 nodes at 20 s; raft tolerates 2");
  }

  @Test
  void fewerMembersCarryLess() {
    at(5, 1, order(new AdminRequest.Members(), "n1", "n2", "n3"));
    at(20, 10, crash(nodes("n4", "n5")));
    assertThat(warnings()).isEmpty();

    at(40, 10, crash(nodes("n2", "n3")));
    assertThat(warnings())
        .containsExactly("the faults can stop 2 of 3 nodes at 40 s; raft tolerates 1");

    at(35, 1, order(new AdminRequest.Remove(), "n3"));
    assertThat(warnings())
        .containsExactly("the faults can stop 1 of 2 nodes at 40 s; raft may not tolerate that");
  }

  @Test
  void ordersForServersThatAreDrawnLeaveTheNumber() {
    at(5, 1, new Effect.Order(new AdminRequest.Remove(), new Target.Leader()));
    at(6, 1, order(new AdminRequest.Replace(Optional.empty()), "n1"));
    at(7, 1, order(new AdminRequest.Transfer(), "n1"));
    at(20, 10, crash(nodes("n1", "n2")));

    assertThat(warnings()).isEmpty();
  }

  private static Effect order(AdminRequest ask, String... servers) {
    return new Effect.Order(ask, nodes(servers));
  }

  @Test
  void ofAGroupFewerMayBeTolerated() {
    groups.put("coordinators", group(1, "n1"));
    groups.put("participants", group(3, "n2", "n3", "n4"));
    at(1, 1, crash(new Target.RandomOf(1, "participants")));
    at(3, 1, crash(new Target.Group("clients")));
    at(3, 1, crash(new Target.RandomOf(9, "clients")));
    at(3, 1, crash(nodes("c1", "c2", "c3")));
    at(3, 1, cut(new Cut.Isolate(nodes("n5"))));
    assertThat(warnings()).isEmpty();

    at(5, 1, crash(nodes("n2")));
    at(5, 1, cut(new Cut.Isolate(nodes("n3"))));
    at(7, 1, crash(new Target.Follower()));
    assertThat(warnings())
        .containsExactly(
            "the faults can stop 1 of 1 coordinators at 7 s; raft may not tolerate that",
            "the faults can stop 2 of 3 participants at 5 s; raft tolerates 1");
  }

  @Test
  void leadersAreOfTheGroupThatLeads() {
    groups.put("coordinators", group(3, "n1", "n2", "n3"));
    groups.put(
        "participants",
        new Budgets.Group(ids("n4", "n5"), FaultBudget.majority(2), /* mayLead= */ false));
    at(4, 1, crash(new Target.Leader()));
    assertThat(warnings()).isEmpty();

    groups.put("participants", group(2, "n4", "n5"));
    assertThat(warnings())
        .containsExactly(
            "the faults can stop 1 of 2 participants at 4 s; raft may not tolerate that");
  }

  @Test
  void whereNobodyLeadsALeaderIsNoTarget() {
    List<NodeId> all = ids("n1", "n2", "n3", "n4", "n5");
    groups.put(
        "participants", new Budgets.Group(all, FaultBudget.majority(1), /* mayLead= */ false));
    at(4, 1, crash(new Target.Leader()));
    assertThat(warnings())
        .containsExactly(
            "the faults target a leader, which raft does not have here; name a server, or one of"
                + " participants");
  }

  @Test
  void ofAGroupFewerDisksMayBeLost() {
    FaultBudget budget = new FaultBudget(2, 1, new ClockAssumption.None(), false);
    groups.put("coordinators", group(5, "n1"));
    at(1, 1, new Effect.Crash(new Target.RandomOf(1, "clients"), true));
    at(1, 1, new Effect.Crash(nodes("n2"), true));
    assertThat(warnings(budget)).isEmpty();

    at(0, 1, new Effect.Crash(new Target.Group("coordinators"), true));
    assertThat(warnings(budget))
        .contains("the faults can wipe 1 of 1 disks of coordinators; raft tolerates 0");
  }

  @Test
  void noiseStopsNobody() {
    at(1, 1, new Effect.Clog(LinkEnd.of(ids("n1")), LinkEnd.of(ids("n2"))));
    at(1, 1, new Effect.SlowDisk(new Target.All(), 10));
    at(1, 1, new Effect.Slow(new Target.All(), 10, Duration.ZERO));

    assertThat(warnings()).isEmpty();
  }
}
