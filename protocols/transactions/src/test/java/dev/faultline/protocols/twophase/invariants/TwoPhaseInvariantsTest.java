package dev.faultline.protocols.twophase.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.Coordination;
import dev.faultline.protocols.twophase.DecisionLog;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.protocols.twophase.system.TwoPhaseProtocol;
import dev.faultline.testkit.AllInvariantsHarness;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SoleViolationContract;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No invariant of two-phase commit implies another: each one objects alone. */
class TwoPhaseInvariantsTest extends SoleViolationContract {
  private static final Txid ID = new Txid(1, 1);
  private static final Txid RETRY = new Txid(1, 2);
  private static final Session C1 = new Session(NodeId.of("c1"), 7);
  private static final NodeId N2 = NodeId.of("n2");
  private static final List<NodeId> BOTH = List.of(N2, NodeId.of("n3"));
  private static final List<NodeId> SERVERS =
      Stream.of("n1", "n2", "n3", "n4").map(NodeId::of).toList();

  @Override
  protected String protocol() {
    return "two-phase-commit";
  }

  @Override
  protected List<Invariant> invariants() {
    return invariants(TwoPhaseConfig.DEFAULT);
  }

  private static List<Invariant> invariants(TwoPhaseConfig config) {
    return new TwoPhaseProtocol().deploy(config, SERVERS, Optional.empty()).invariants();
  }

  private static AllInvariantsHarness votes(AllInvariantsHarness run, Txid id) {
    return run.sees("n1", new Attempted(C1, 1, id))
        .sees("n2", new VotedYes(id))
        .sees("n3", new VotedYes(id));
  }

  private static AllInvariantsHarness decides(AllInvariantsHarness run, Txid id) {
    return votes(run, id).sees("n1", new Recorded(id), new Decided(id, true, BOTH, BOTH));
  }

  private static AllInvariantsHarness applies(AllInvariantsHarness run, Txid id, boolean commit) {
    return run.sees("n2", new Finished(id, commit, -30)).sees("n3", new Finished(id, commit, 30));
  }

  private static AllInvariantsHarness commits(AllInvariantsHarness run, Txid id) {
    return applies(decides(run, id), id, true);
  }

  /** The coordinator gives up before any participant has prepared. */
  private static AllInvariantsHarness aborts(AllInvariantsHarness run, Txid id) {
    return run.sees("n1", new Attempted(C1, 1, id), new Decided(id, false, BOTH));
  }

  @Override
  protected List<Case> cases() {
    return List.of(
        new Case(
            "unique-ids",
            "n1 lost its log, and its ids went back: it began T1.1 after T1.1",
            run -> commits(run, ID).sees("n1", new Wiped(), new Attempted(C1, 2, ID))),
        new Case(
            "one-outcome",
            "T1.1 was committed on n1, but aborted on n2",
            run -> applies(decides(run, ID).sees("c1", new Answered(C1, 1, true)), ID, false)),
        new Case(
            "one-outcome",
            "T1.1 was aborted on n1, but committed on n2",
            run -> applies(votes(run, ID).sees("n1", new Decided(ID, false, BOTH)), ID, true)),
        new Case(
            "all-voted",
            "the participant n3 had not voted",
            run ->
                run.sees("n2", new VotedYes(ID))
                    .sees("n1", new Recorded(ID), new Decided(ID, true, BOTH, BOTH))
                    .sees("n2", new Finished(ID, true, 0))),
        new Case(
            "commits-if-all-voted",
            "n1 aborted T1.1",
            run ->
                applies(votes(run, ID).sees("n1", new Decided(ID, false, BOTH, BOTH)), ID, false)),
        new Case(
            "nobody-in-doubt",
            "n2 prepared T1.1",
            run -> decides(run, ID).sees("n3", new Finished(ID, true, 0))),
        new Case(
            "nothing-locked",
            "n3 still has 1 keys locked",
            run -> commits(run.sees("n3", new LockLevel(1)), ID).sees("n2", new LockLevel(0))),
        new Case(
            "money-conserved",
            "T1.1 changed the total balance of all accounts by -10",
            run ->
                decides(run, ID)
                    .sees("n2", new Finished(ID, true, -30))
                    .sees("n3", new Finished(ID, true, 20))),
        new Case(
            "once-per-request",
            "twice, as T1.1 and as T1.2",
            run -> commits(commits(run, ID), RETRY)),
        new Case(
            "once-per-request",
            "reported as failed, but took effect as T1.1",
            run -> commits(run, ID).sees("c1", new Answered(C1, 1, false))),
        // Every answer must match the outcome, not only the first.
        new Case(
            "once-per-request",
            "reported as failed, but took effect as T1.1",
            run ->
                commits(run, ID).sees("c1", new Answered(C1, 1, true), new Answered(C1, 1, false))),
        new Case(
            "no-acknowledged-abort",
            "request 1 of c1 was reported as successful, but T1.2 was aborted",
            run -> aborts(aborts(run, ID), RETRY).sees("c1", new Answered(C1, 1, true))),
        new Case(
            "no-acknowledged-abort",
            "but T1.2 was aborted",
            run -> aborts(aborts(run, RETRY), ID).sees("c1", new Answered(C1, 1, true))),
        // After a crash, a coordinator presumes the abort and reports no decision.
        new Case(
            "no-acknowledged-abort",
            "reported as successful, but T1.1 was aborted",
            run -> applies(votes(run, ID).sees("c1", new Answered(C1, 1, true)), ID, false)),
        new Case(
            "recorded-first",
            "n1 announced the commit of T1.1",
            run ->
                applies(
                    votes(run, ID).sees("n1", new Decided(ID, true, BOTH, BOTH), new Recorded(ID)),
                    ID,
                    true)),
        new Case(
            "durable-first",
            "n2 sent Yes",
            run -> commits(run.sends("n2", new Yes(ID, List.of()), "n1", "wal"), ID)),
        new Case(
            "durable-first",
            "n2 sent Acknowledgement",
            run -> commits(run, ID).sends("n2", new Acknowledgement(ID), "n1", "wal")));
  }

  @Test
  void aRetryAfterAnAbortAndACommitThatIsAppliedAgainAfterACrashViolateNothing() {
    AllInvariantsHarness run = new AllInvariantsHarness(invariants());
    run.sees("n1", new Attempted(C1, 1, ID)).sees("n2", new VotedYes(ID));
    run.sees("n1", new Decided(ID, false, BOTH, List.of(N2)))
        .sees("n2", new Finished(ID, false, -30));
    commits(run, RETRY).sees("n2", new InDoubt(RETRY), new Finished(RETRY, true, -30));
    run.sees("c1", new Answered(C1, 1, true));

    assertThat(run.violationsAtRest()).isEmpty();
  }

  @Test
  void aSuccessNeedsOnlyOneAttemptThatWasNotAborted() {
    AllInvariantsHarness readOnly = aborts(new AllInvariantsHarness(invariants()), ID);
    readOnly.sees("n1", new Attempted(C1, 1, RETRY)).sees("n2", new Finished(ID, false, 0));
    readOnly.sees("c1", new Answered(C1, 1, true));
    AllInvariantsHarness duplicate = decides(new AllInvariantsHarness(invariants()), ID);
    applies(aborts(duplicate, RETRY).sees("c1", new Answered(C1, 1, true)), ID, true);

    assertThat(readOnly.violationsAtRest()).isEmpty();
    assertThat(duplicate.violationsAtRest()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"7, 2", "8, 1"})
  void theCommitOfAnotherRequestDoesNotExcuseAnAcknowledgedAbort(long incarnation, long number) {
    Session session = new Session(C1.client(), incarnation);
    AllInvariantsHarness run = commits(new AllInvariantsHarness(invariants()), ID);
    run.sees("n1", new Attempted(session, number, RETRY))
        .sees("c1", new Answered(session, number, true));

    assertThat(applies(run, RETRY, false).violationsAtRest())
        .map(Violation::check)
        .containsExactly("two-phase-commit/no-acknowledged-abort");
  }

  @Test
  void anAbortMayBeReportedAsAFailure() {
    AllInvariantsHarness run = aborts(new AllInvariantsHarness(invariants()), ID);

    assertThat(run.sees("c1", new Answered(C1, 1, false)).violationsAtRest()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "MULTI_PAXOS"})
  void aReplicatedCoordinatorAddsOnlyTheInvariantsOfItsLog(Coordination coordination) {
    TwoPhaseConfig config =
        ConfigOverrides.with(TwoPhaseConfig.DEFAULT, "coordinator", coordination);
    List<String> names = new ArrayList<>(namesWithCases());
    DecisionLog.of(config, SERVERS.subList(0, 3))
        .orElseThrow()
        .system()
        .invariants()
        .forEach(each -> names.add(each.name()));

    assertThat(invariants(config)).map(Invariant::name).hasSameElementsAs(names);
    cases().forEach(each -> assertSoleViolation(invariants(config), each));
  }

  /** A replicated decision is durable on a majority, which need not include the leader. */
  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void onlyASingleCoordinatorMustSyncItsOwnDiskBeforeItResponds(
      boolean replicated, int violations) {
    AllInvariantsHarness run =
        new AllInvariantsHarness(TwoPhaseInvariants.of(protocol(), replicated));

    assertThat(run.sends("n1", new Done(7, 1, Optional.empty()), "c1", "wal").violationsAtRest())
        .hasSize(violations);
  }

  @Test
  void someInvariantsNeedQuiescenceAndSomeDetectRootCauses() {
    assertThat(those(Invariant::judgesRest))
        .containsOnly("nobody-in-doubt", "nothing-locked", "money-conserved");
    assertThat(those(Invariant::seesCause))
        .containsOnly(
            "once-per-request", "no-acknowledged-abort", "recorded-first", "durable-first");
  }

  List<Arguments> claims() {
    return List.of(
        arguments("one-outcome", new Decided(ID, true, BOTH), "T1.1", "commit"),
        arguments("one-outcome", new Finished(ID, false, 0), "T1.1", "abort"),
        arguments("all-voted", new VotedYes(ID), "T1.1", "commit"),
        arguments("recorded-first", new Recorded(ID), "T1.1", "commit"),
        arguments("nobody-in-doubt", new VotedYes(ID), "T1.1", "in doubt"),
        arguments("nobody-in-doubt", new Finished(ID, true, 0), "T1.1", "commit"),
        arguments("nothing-locked", new LockLevel(2), "n2", "2 locked"),
        arguments("money-conserved", new Finished(ID, true, 30), "T1.1", "+30"),
        arguments("money-conserved", new Finished(ID, true, 0), "T1.1", "0"),
        arguments("money-conserved", new Finished(ID, true, -30), "T1.1", "-30"),
        arguments("money-conserved", new Finished(ID, false, 30), "T1.1", "abort"),
        arguments("once-per-request", new Finished(ID, true, 0), "T1.1", "effect"),
        arguments("no-acknowledged-abort", new Decided(ID, false, BOTH), "T1.1", "abort"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void aViolationIsExplainedByWhatEachFactClaims(
      String name, Fact fact, String subject, String value) {
    assertClaim(name, fact, subject, value);
  }

  @Test
  void aWipedCoordinatorMayContinueWithGreaterIds() {
    AllInvariantsHarness run = commits(new AllInvariantsHarness(invariants()), ID);
    run.sees("n2", new Wiped())
        .sees("n1", new Attempted(C1, 2, RETRY), new Attempted(C1, 2, RETRY));
    run.sees("n1", new Wiped(), new Attempted(C1, 2, new Txid(2, 1)));

    assertThat(run.violationsAtRest()).isEmpty();
  }
}
