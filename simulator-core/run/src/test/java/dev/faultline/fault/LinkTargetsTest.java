package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.onFact;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Targets at the ends of links. */
class LinkTargetsTest {
  private static final Target LEADER = new Target.Leader();
  private static final Target ANY = new Target.RandomNodes(1);

  /** Returns every kind of fault that has senders and receivers. */
  private static List<Effect> faultsOn(LinkEnd from, LinkEnd to) {
    return List.of(
        partition(new Cut.OneWay(from, to)),
        new Effect.Clog(from, to),
        new MessageClog(from, to, "Vote"),
        new Effect.Noise(
            from,
            to,
            Optional.empty(),
            Optional.of(Share.ALL),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        new Effect.MessageFault(new Effect.Fate.Drop(), from, to, Optional.of("Vote"), 2));
  }

  private static Effect clogOf(Target from, Target to) {
    return new Effect.Clog(new LinkEnd.Selected(from), new LinkEnd.Selected(to));
  }

  private static Effect links(Cut.Link... links) {
    return partition(new Cut.Links(List.of(links)));
  }

  /** Returns the effect as it is recorded when n2 leads three servers; empty if it is skipped. */
  private static Optional<Effect> resolved(long seed, Effect effect) {
    Testbed bed =
        new Testbed(new Runs().seed(seed))
            .report("n2", new Stage.Led(1))
            .plan(fault("f", 1, effect))
            .at(1);
    return bed.faults().recording().stream().map(FaultAction::effect).findFirst();
  }

  @Test
  void everyKindOfLinkFaultResolvesItsEndsAndKeepsTheRest() {
    assertThat(faultsOn(new LinkEnd.Selected(new Target.All()), new LinkEnd.Selected(LEADER)))
        .extracting(effect -> resolved(1, effect).orElseThrow())
        .isEqualTo(faultsOn(LinkEnd.of(ids("n1", "n3")), LinkEnd.of(ids("n2"))));
    assertThat(resolved(1, new Effect.Clog(new LinkEnd.Selected(LEADER), LinkEnd.any())))
        .contains(new Effect.Clog(LinkEnd.of(ids("n2")), LinkEnd.any()));
  }

  @Test
  void aRandomEndAvoidsTheOtherEndAndThenEarlierLinks() {
    LinkEnd any = new LinkEnd.Selected(ANY);
    Cut.Link first = new Cut.Link(LinkEnd.of(NodeId.of("n1")), LinkEnd.of(NodeId.of("n2")));
    for (long seed = 0; seed < 8; seed++) {
      assertThat(
              resolved(
                  seed, new Effect.Clog(new LinkEnd.Selected(ANY), LinkEnd.of(ids("n1", "n2")))))
          .contains(new Effect.Clog(LinkEnd.of(ids("n3")), LinkEnd.of(ids("n1", "n2"))));
      assertThat(
              resolved(
                  seed, new Effect.Clog(LinkEnd.of(ids("n1", "n2")), new LinkEnd.Selected(ANY))))
          .contains(new Effect.Clog(LinkEnd.of(ids("n1", "n2")), LinkEnd.of(ids("n3"))));
      assertThat(resolved(seed, links(first, new Cut.Link(first.a(), any))))
          .contains(links(first, new Cut.Link(first.a(), LinkEnd.of(NodeId.of("n3")))));
    }
  }

  @Test
  void aFaultIsSkippedIfAnEndHasNoNodeOrBothAreTheSameNode() {
    LinkEnd leader = new LinkEnd.Selected(LEADER);

    assertThat(resolved(1, clogOf(new Target.Spare(), LEADER))).isEmpty();
    assertThat(resolved(1, clogOf(LEADER, new Target.Spare()))).isEmpty();
    assertThat(resolved(1, links(new Cut.Link(leader, LinkEnd.of(NodeId.of("n2")))))).isEmpty();
  }

  @Test
  void anEndCanBeTheReporterAndWaitsForALeader() {
    Testbed bed =
        new Testbed().plan(onFact("f", "Seen", 1, 5, clogOf(new Target.Reporter(), LEADER)));
    bed.report("n3", new Stage.Seen("it")).at(20).report("n1", new Stage.Led(1));

    assertThat(bed.injected()).containsExactly("f clog n3 → n1 20.000001..10000");
  }

  @Test
  void aRandomZoneIsHitAsAWholeUnlessAllOfItIsDown() {
    Target zone = new Target.RandomSets(1, List.of(ids("n1", "n2"), ids("n3"), ids("n4")));
    Testbed bed = new Testbed(new Runs().nodes(4)).plan(fault("down", 0, crash("n1", "n3")));
    IntStream.range(1, 20)
        .forEach(time -> bed.plan(fault("f" + time, time, 1, new Effect.Pause(zone))));

    assertThat(bed.drain().faults().spans().stream().skip(1).map(FaultSpan::nodes))
        .containsOnly(ids("n1", "n2"), ids("n4"));
  }

  @Test
  void onlyRealNodesCountAsNamed() {
    Target.RandomSets zone = new Target.RandomSets(1, List.of(ids("n1"), ids("n2")));

    assertThat(clogOf(zone, new Target.RandomOf(1, "clients")).named())
        .isEqualTo(zone.nodes())
        .isEqualTo(ids("n1", "n2"));
  }

  @Test
  void theLeaderIsNeededForItselfAndForFollowersWhereverTheyStand() {
    Effect follower = new Effect.Pause(new Target.Follower());

    assertThat(List.of(follower, partition(new Cut.Isolate(LEADER)), clogOf(ANY, LEADER)))
        .allMatch(LeaderTargetFinder::areIn);
    assertThat(List.of(pause("n1"), clogOf(ANY, ANY), loss(1)))
        .noneMatch(LeaderTargetFinder::areIn);
  }

  @Test
  void bindingTheReporterKeepsTheTargetAtTheOtherEndOfALink() {
    Target reporter = new Target.Reporter();
    Cut.Link link = new Cut.Link(new LinkEnd.Selected(reporter), new LinkEnd.Selected(LEADER));
    Testbed bed = new Testbed().plan(onFact("f", "Seen", 1, 5, links(link)));
    bed.report("n1", new Stage.Led(1)).report("n3", new Stage.Seen("it")).at(5);

    assertThat(bed.disconnected("n1", "n2", "n3")).containsExactly("n1/n3");
  }
}
