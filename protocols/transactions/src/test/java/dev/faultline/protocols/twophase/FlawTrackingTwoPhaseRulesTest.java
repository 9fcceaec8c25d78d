package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.flawed.TwoPhaseFlaw;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.testkit.FakeDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules decide correctly, and name a flaw only once it would have decided otherwise. */
class FlawTrackingTwoPhaseRulesTest {
  private static final Txid EARLY = new Txid(1, 1);
  private static final Txid LATE = new Txid(1, 2);

  private final List<String> differing = new ArrayList<>();
  private final TwoPhaseRules rules =
      new FlawTrackingTwoPhaseRules(
          new FlawedVariants<>(
              TwoPhaseRules.class,
              new TreeMap<>(
                  Stream.of(TwoPhaseFlaw.values())
                      .collect(Collectors.toMap(TwoPhaseFlaw::name, TwoPhaseFlaw::rules))),
              differing::add));

  @Test
  void noFlawDiffersWhereTheRulesAllowWhatItAlwaysAllows() {
    assertThat(rules.mayCommit(List.of("n2"), Set.of("n2"))).isTrue();
    assertThat(rules.mayTakePart(EARLY, EARLY, Set.of())).isTrue();
    assertThat(rules.mayOverwrite(LATE, EARLY)).isTrue();
    assertThat(rules.snapshotWaitsFor(EARLY, LATE)).isFalse();
    assertThat(rules.outcomeOfUnknown()).isFalse();
    assertThat(differing).isEmpty();
  }

  @Test
  void eachFlawDiffersAtTheRuleThatItBreaks() {
    assertThat(rules.mayCommit(List.of("n2", "n3"), Set.of("n2"))).isFalse();
    assertThat(rules.mayTakePart(EARLY, LATE, Set.of())).isFalse();
    assertThat(rules.mayOverwrite(EARLY, LATE)).isFalse();
    assertThat(rules.snapshotWaitsFor(LATE, EARLY)).isTrue();
    assertThat(rules.whenInDoubt()).isEqualTo(TwoPhaseRules.Doubt.ASK);
    assertThat(differing).containsExactly("T20", "T07", "T26", "T27", "T03", "T04");
  }

  @Test
  void flawsThatSkipASyncDifferAtEveryVoteAndDecision() {
    FakeDisk disk = new FakeDisk();
    DurableState<String> log = new DurableState<>(disk, 0, change -> {}, List::of);
    List<String> sent = new ArrayList<>();
    log.append("record");
    rules.whenPrepared(log, () -> sent.add("vote"));
    rules.whenDecided(log, () -> sent.add("decision"));
    assertThat(sent).isEmpty();
    disk.completeSyncs();

    assertThat(sent).containsExactly("vote", "decision");
    assertThat(differing).containsExactly("T05", "T02");
  }
}
