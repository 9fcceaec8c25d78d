package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.simulation.flaw.KnownFlaw;
import dev.faultline.testkit.FakeDisk;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FlawTrackingRaftRulesTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final RaftConfig CONFIG = RaftConfig.DEFAULT;
  private static final Snapshot SNAPSHOT = new Snapshot(5, 2, Configuration.NONE, 0, List.of());

  private final Set<String> differing = new TreeSet<>();
  private final RaftRules rules =
      new FlawTrackingRaftRules(
          KnownFlaw.variants(RaftRules.class, List.of(RaftFlaw.values()), differing::add));

  @Test
  void decidesCorrectlyAndReportsAFlawOnceItDiffers() {
    assertThat(rules.mayCountVote(2, 2)).isTrue();
    assertThat(differing).isEmpty();

    assertThat(rules.mayCountVote(1, 2)).isFalse();
    assertThat(differing).containsExactly("R07");
  }

  @Test
  void comparesARuleThatAnotherRuleCalls() {
    assertThat(rules.commitByCounting(0, 1, index -> 1, 2)).isZero();
    assertThat(differing).containsExactly("R01");
  }

  private static Arguments rule(
      Function<RaftRules, Object> rule, Object decision, String... flaws) {
    return arguments(rule, decision, List.of(flaws));
  }

  static List<Arguments> decisions() {
    return List.of(
        rule(rules -> rules.asksFirst(CONFIG), false),
        rule(rules -> rules.asksFirst(CONFIG.withPreVote(true)), true, "R32"),
        rule(rules -> rules.ignoresCandidate(true, true), false),
        rule(rules -> rules.ignoresCandidate(false, false), false),
        rule(rules -> rules.ignoresCandidate(true, false), true, "R32"),
        rule(rules -> rules.hearsItself(), true, "R42"),
        rule(rules -> rules.heartbeat(CONFIG), CONFIG.heartbeat(), "R42"),
        rule(rules -> rules.answersOldTerm(), true, "R34"),
        rule(rules -> rules.isForThisDisk(7, 7), true),
        rule(rules -> rules.isForThisDisk(0, 7), false, "R37"),
        rule(rules -> rules.isFirstVote(List.of(), N1), true),
        rule(rules -> rules.isFirstVote(List.of(N1), N1), false, "R06"),
        rule(rules -> rules.mayStayLeader(true), true),
        rule(rules -> rules.mayStayLeader(false), false, "R33"),
        rule(rules -> rules.previousIndex(5), 4L),
        rule(rules -> rules.previousIndex(2), 1L, "R09"),
        rule(rules -> rules.raiseMatch(4, 5), 5L),
        rule(rules -> rules.raiseMatch(5, 4), 5L, "R13"),
        rule(rules -> rules.ownMatch(4, 4), 4L),
        rule(rules -> rules.ownMatch(4, 5), 4L, "R36"),
        rule(rules -> rules.isStillThere(1, 1), true),
        rule(rules -> rules.isStillThere(1, 2), false, "R40"),
        rule(rules -> rules.commitByCounting(1, 3, index -> 2, 2), 3L),
        rule(rules -> rules.commitByCounting(1, 3, index -> index, 3), 3L, "R14"),
        rule(rules -> rules.followCommit(5, 3, 3), 3L),
        rule(rules -> rules.followCommit(5, 3, 4), 3L, "R17"),
        rule(rules -> rules.needsSnapshot(4, 5), true),
        rule(rules -> rules.needsSnapshot(6, 5), false),
        rule(rules -> rules.needsSnapshot(5, 5), true, "R17"),
        rule(rules -> rules.mayServe(Snapshot.NONE, 2), false),
        rule(rules -> rules.mayServe(SNAPSHOT, 2), true),
        rule(rules -> rules.mayServe(SNAPSHOT, 3), true, "R23"),
        rule(rules -> rules.covers(5, 0, 5, 2), true),
        rule(rules -> rules.covers(4, 1, 5, 2), false),
        rule(rules -> rules.covers(4, 2, 5, 2), true, "R19"),
        rule(rules -> rules.termAtSnapshot(0, 2), 2L),
        rule(rules -> rules.termAtSnapshot(1, 2), 2L, "R20"),
        rule(rules -> rules.isInSnapshot(6, 5), false),
        rule(rules -> rules.isInSnapshot(5, 5), true, "R16"),
        rule(
            rules -> rules.recoverVote(new TermAndVote(2, Optional.empty())),
            new TermAndVote(2, Optional.empty())),
        rule(
            rules -> rules.recoverVote(new TermAndVote(2, Optional.of(N1))),
            new TermAndVote(2, Optional.of(N1)),
            "R04"),
        rule(rules -> rules.isTorn(5, 5), true),
        rule(rules -> rules.isTorn(4, 5), false, "R38"),
        rule(rules -> rules.mayChangeMembers(true, true), true),
        rule(rules -> rules.mayChangeMembers(false, true), false),
        rule(rules -> rules.mayChangeMembers(true, false), false, "R02"),
        rule(rules -> rules.replacesMembers(), true, "R21"),
        rule(rules -> rules.knowsCommitted(2, 2), true),
        rule(rules -> rules.knowsCommitted(1, 2), false, "R31"),
        rule(rules -> rules.mayTellIndex(2, 2), true),
        rule(rules -> rules.mayTellIndex(1, 2), false, "R25"),
        rule(rules -> rules.isStillLeader(3, 4), true),
        rule(rules -> rules.isStillLeader(2, 4), false, "R24"));
  }

  @ParameterizedTest(name = "[{index}] {1} {2}")
  @MethodSource("decisions")
  void decidesAsThePaperDoesAndReportsExactlyTheFlawsThatDoNot(
      Function<RaftRules, Object> rule, Object decision, List<String> flaws) {
    assertThat(rule.apply(rules)).isEqualTo(decision);
    assertThat(differing).containsExactlyElementsOf(flaws);
  }

  @Test
  void runsARuleWithSideEffectsAndReportsItsFlaws() {
    ClusterMembership cluster = new ClusterMembership(N1, rules, fact -> {});
    Storage storage = new Storage(new FakeDisk(), cluster, rules, fact -> {});
    List<Object> effects = new ArrayList<>();
    rules.beginTerm(storage, () -> effects.add("reset"));
    rules.whenAppended(storage, () -> effects.add("answer"));
    rules.writeSnapshot(Snapshot.NONE, SNAPSHOT, effects::add);

    assertThat(effects).containsExactly("reset", "answer", SNAPSHOT);
    assertThat(differing).containsExactly("R10", "R35", "R39");
  }
}
