package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Anomaly;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Sighting;
import dev.faultline.check.StalledSystemState;
import dev.faultline.check.StalledSystemState.Lead;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a candidate fails in the same way as the original. */
class FailureToPreserveTest {
  private static final NodeId N1 = NodeId.of("n1");

  private record Voted() implements Fact {}

  private record Led() implements Fact {}

  private static Violation plain(String message) {
    return Failing.violation("toy/rule", message);
  }

  private static Violation withFact(String message, Fact fact) {
    return new Violation(
        "toy/rule", message, 0, 0, List.of(new Sighting(fact, N1, 0, 0)), Optional.empty());
  }

  private static Violation thrown(String stack) {
    return new Violation("exception", "n1 threw", 0, 0, List.of(), Optional.of(stack));
  }

  private static Violation nodeFailure(String text) {
    return plain(text).withMessage(ViolationMessage.ofNodeFailure(text));
  }

  private static Violation anomaly(ConsistencyModel model, String type) {
    Operation offender = new Operation(1, N1, 0, new Voted(), new Outcome.Unknown<>(), 0, 0, 0);
    HistoryReport report =
        new HistoryReport(
            model,
            Verdict.VIOLATION,
            1,
            Optional.empty(),
            List.of(type),
            List.of(new Finding(type, "", "", 1, List.of(), List.of())),
            List.of(),
            List.of(),
            List.of());
    return new Violation(
        model.key(),
        ViolationMessage.ofText("a cycle"),
        0,
        0,
        List.of(),
        Optional.empty(),
        false,
        List.of(),
        Optional.empty(),
        Optional.of(new Anomaly("a cycle", offender, List.of(), Optional.of(report))));
  }

  private static Violation stall(Lead lead, String... messages) {
    return new Violation(
        "liveness",
        ViolationMessage.ofText("stuck"),
        0,
        0,
        List.of(),
        Optional.empty(),
        true,
        List.of(),
        Optional.of(new StalledSystemState(lead, List.of(), List.of(messages))),
        Optional.empty());
  }

  private static FailureToPreserve failure(Violation violation) {
    return FailureToPreserve.of(Failing.result(1, violation)).orElseThrow();
  }

  /** The violations in each list are the same failure, and differ from those of all other lists. */
  @Test
  void aCandidateHasToViolateTheSameCheckWithTheSameSignature() {
    List<List<Violation>> failures =
        List.of(
            List.of(
                Failing.violation("toy/other", "too slow"), Failing.violation("toy/other", "lost")),
            List.of(
                withFact("n1 voted in term 2", new Voted()),
                withFact("n3 voted in term 17", new Voted())),
            List.of(withFact("n1 voted in term 2", new Led())),
            List.of(withFact("n1 forgot term 2", new Voted())),
            List.of(
                thrown("Oops: 1\n at Log.get"), thrown("Oops: 2\n at Log.get\n at Leader.send")),
            List.of(thrown("Oops: 1\n at Log.put")),
            List.of(nodeFailure("n1 exited"), nodeFailure("n2 exited")),
            List.of(nodeFailure("n1 hangs")),
            List.of(anomaly(ConsistencyModel.SERIALIZABLE, "G0")),
            List.of(anomaly(ConsistencyModel.SERIALIZABLE, "G2")),
            List.of(
                anomaly(ConsistencyModel.LINEARIZABLE, "G0"),
                anomaly(ConsistencyModel.LINEARIZABLE, "G2")),
            List.of(stall(Lead.STEADY, "Append"), stall(Lead.STEADY, "Append", "Reject")),
            List.of(stall(Lead.STEADY, "Snapshot")),
            List.of(stall(Lead.LOST, "Append")));
    List<Violation> all = failures.stream().flatMap(List::stream).toList();

    for (List<Violation> same : failures) {
      for (Violation original : same) {
        assertThat(all)
            .filteredOn(other -> failure(original).isMetBy(Failing.result(1, other), 3))
            .isEqualTo(same);
      }
    }
  }

  @Test
  void onlyTheFirstViolationOfACandidateCounts() {
    Violation other = Failing.violation("toy/other", "lost");
    FailureToPreserve failure = failure(plain("lost"));

    assertThat(failure.isMetBy(Failing.result(1), 3)).isFalse();
    assertThat(failure.isMetBy(Failing.result(1, other, plain("lost")), 3)).isFalse();
    assertThat(failure.isMetBy(Failing.result(1, plain("lost"), other), 3)).isTrue();
    assertThat(FailureToPreserve.of(Failing.result(1))).isEmpty();
  }

  @Test
  void aSingleServerSendsNothingSoOnlyItsLeadershipIsCompared() {
    FailureToPreserve failure = failure(stall(Lead.STEADY, "Append"));

    assertThat(failure.isMetBy(Failing.result(1, stall(Lead.STEADY)), 1)).isTrue();
    assertThat(failure.isMetBy(Failing.result(1, stall(Lead.STEADY)), 2)).isFalse();
    assertThat(failure.isMetBy(Failing.result(1, stall(Lead.LOST)), 1)).isFalse();
  }

  @Test
  void aStallWithoutADiagnosisIsLikeAnyOther() {
    Violation unknown = Failing.violation("liveness", "stuck");

    assertThat(failure(unknown).isMetBy(Failing.result(1, stall(Lead.LOST)), 3)).isTrue();
    assertThat(failure(stall(Lead.LOST)).isMetBy(Failing.result(1, unknown), 3)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "liveness, true",
    "eventual, true",
    "two-phase-commit/nothing-locked, true",
    "two-phase-commit/one-outcome, false",
    "linearizable, false"
  })
  void onlyChecksOfTheEndOfARunNeedTheRecoveryPhase(String check, boolean needsRecovery) {
    PreparedRun run =
        Scenarios.parse("{ system: { protocol: two-phase-commit }, workload: { clients: 1 } }")
            .prepare(Failing.PROTOCOLS);

    assertThat(FailureToPreserve.of(check, run).needsRecovery()).isEqualTo(needsRecovery);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft/match-grows   | raft/match-grows
          linearizable       | linearizable
          sequential         | sequential
          facts.BecameLeader | { facts: { BecameLeader: '<= 1' } }
          causal             |
          exception          |
          """)
  void aCandidateKeepsTheCheckThatDetectsTheFailureOrElseAll(String check, @Nullable String kept) {
    String all = "raft, sequential, { facts: { BecameLeader: '<= 1' } }, { writesLost: '<= 0' }";

    assertThat(failure(Failing.violation(check, "")).among(checking(all)))
        .isEqualTo(kept == null ? checking(all).checks() : CheckSelection.listed(checking(kept)));
  }

  private static Scenario checking(String checks) {
    return Scenarios.parse(
        "{ system: { protocol: raft }, workload: { clients: 1 }, checks: [" + checks + "] }");
  }
}
