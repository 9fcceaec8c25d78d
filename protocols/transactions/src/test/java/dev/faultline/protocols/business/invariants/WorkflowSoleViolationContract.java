package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.SHELF;
import static dev.faultline.protocols.business.invariants.Reports.did;
import static dev.faultline.protocols.business.invariants.Reports.gaveBack;
import static dev.faultline.protocols.business.invariants.Reports.lacked;
import static dev.faultline.protocols.business.invariants.Reports.refused;
import static dev.faultline.protocols.business.invariants.Reports.stuck;
import static dev.faultline.protocols.business.invariants.Reports.took;
import static dev.faultline.protocols.business.invariants.Reports.undid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.AllInvariantsHarness;
import dev.faultline.testkit.SoleViolationContract;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The cases of the invariants that both kinds of saga have. None of these implies another. */
abstract class WorkflowSoleViolationContract extends SoleViolationContract {
  static final Session C1 = new Session(NodeId.of("c1"), 7);

  /** The charge can be executed twice or late. */
  private static final List<Step> STEPS =
      TestWorkflows.with(Reports.PLAN.steps(), "charge", "idempotencyKey", false);

  /** Enough for one charge. */
  private static final long OPENING = 5;

  private final Protocol<?> system;

  WorkflowSoleViolationContract(Protocol<?> system) {
    this.system = system;
  }

  /** Returns the cases of the invariants that only this kind of saga has. */
  abstract List<Case> ownCases();

  @Override
  protected String protocol() {
    return system.name();
  }

  @Override
  protected List<Invariant> invariants() {
    return TestWorkflows.deploy(system, STEPS, OPENING).invariants();
  }

  static AllInvariantsHarness opens(AllInvariantsHarness run) {
    return run.sees("n1", new Attempted(C1, 1, BILL), new Recorded(BILL))
        .sees("n2", did(1, BILL, "open"));
  }

  static AllInvariantsHarness cancels(AllInvariantsHarness run) {
    return run.sees("n2", undid(3, BILL, "open")).sees("n1", new Ended(BILL, false));
  }

  private static UnmatchedEffect extraCharge(long line, boolean duplicate) {
    return new UnmatchedEffect(
        line, BILL, "charge", Optional.of(new Shift(SHELF, 5, 5, 0)), duplicate);
  }

  private static Reconciled reconciled(long line, long left) {
    return new Reconciled(line, BILL, "charge", Optional.of(new Shift(SHELF, 5, 0, left)), true);
  }

  @Override
  protected List<Case> cases() {
    List<Case> shared =
        List.of(
            new Case(
                "unique-ids",
                "n1 lost its log",
                run -> cancels(opens(run)).sees("n1", new Wiped(), new Attempted(C1, 2, BILL))),
            new Case(
                "exactly-once",
                "n2 executed the step open for T1.1 a second time",
                run -> cancels(opens(run).sees("n2", did(2, BILL, "open")))),
            new Case(
                "exactly-once",
                "n3 executed the step charge for T1.1 a second time, and that was never compensated",
                run -> cancels(opens(run)).sees("n3", extraCharge(1, true))),
            new Case(
                "reverse-order",
                "before n3 compensated charge",
                run ->
                    opens(run)
                        .sees("n3", took(1, BILL, 5, 0))
                        .sees("n2", undid(2, BILL, "open"))
                        .sees("n3", gaveBack(2, BILL, 5, 5))
                        .sees("n1", new Ended(BILL, false))),
            new Case(
                "recorded-first",
                "n2 executed the step open for T1.1 before",
                run ->
                    cancels(run.sees("n2", did(1, BILL, "open")).sees("n1", new Recorded(BILL)))),
            new Case(
                "all-or-nothing",
                "open is still in effect",
                run -> opens(run).sees("n1", new Ended(BILL, false))),
            new Case(
                "all-or-nothing",
                "charge for T1.1 after the order had abandoned it",
                run ->
                    cancels(opens(run))
                        .sees(
                            "n3", extraCharge(1, false), reconciled(2, 5), extraCharge(3, false))),
            new Case(
                "refused-in-vain",
                "n3 refused the step charge for T1.2",
                run ->
                    cancels(
                        opens(run)
                            .sees(
                                "n3",
                                took(1, BILL, 5, 0),
                                lacked(2, EVE, 0),
                                gaveBack(3, BILL, 5, 5)))),
            new Case("all-end", "T1.1", WorkflowSoleViolationContract::opens),
            new Case(
                "conserved",
                "a balance of 4 for payment/money/k1, but the orders imply a balance of 5",
                run ->
                    cancels(opens(run).sees("n3", took(1, BILL, 5, 0), gaveBack(2, BILL, 5, 4)))),
            new Case(
                "conserved",
                "a balance of 10 for payment/money/k1, but the orders imply a balance of 5",
                run -> cancels(opens(run)).sees("n3", extraCharge(1, false), reconciled(2, 10))),
            new Case(
                "nothing-held",
                "n3 still holds 5",
                run ->
                    cancels(
                        opens(run)
                            .sees(
                                "n3",
                                took(1, BILL, 5, 0),
                                new Count(Gauge.HELD, 5),
                                gaveBack(2, BILL, 5, 5)))),
            new Case(
                "once-per-request",
                "twice, as T1.1 and as T1.2",
                run ->
                    cancels(opens(run))
                        .sees("n1", new Attempted(C1, 1, EVE), new Recorded(EVE))
                        .sees("n1", new SetAside(EVE, "open"))),
            new Case(
                "once-per-request",
                "reported as successful, but T1.1 was rolled back",
                run -> cancels(opens(run)).sees("c1", new Answered(C1, 1, true))));
    return Stream.concat(shared.stream(), ownCases().stream()).toList();
  }

  @Test
  void extraChargesThatAreReconciledViolateNothingEvenIfARestartRepeatsTheirReports() {
    AllInvariantsHarness run = cancels(opens(new AllInvariantsHarness(invariants())));
    run.sees("n3", extraCharge(1, false), extraCharge(1, false), reconciled(2, 5));
    run.sees("n3", extraCharge(3, true), reconciled(4, 5), extraCharge(3, true));

    assertThat(run.violationsAtRest()).isEmpty();
  }

  @Test
  void atomicityNeedsQuiescenceOnlyIfStepsCanBeLateOrDuplicated() {
    assertThat(those(Invariant::judgesRest))
        .containsOnly("exactly-once", "all-or-nothing", "all-end", "conserved", "nothing-held");
    assertThat(TestWorkflows.deploy(system, WorkflowDefinition.STEPS, OPENING).invariants())
        .filteredOn(Invariant::judgesRest)
        .map(each -> each.name().split("/", 2)[1])
        .containsOnly("all-end", "conserved", "nothing-held");
  }

  List<Arguments> claims() {
    String step = "charge for T1.1";
    return List.of(
        arguments("exactly-once", new Asked(BILL, "charge"), step, "not done"),
        arguments("exactly-once", took(1, BILL, 5, 0), step, "done"),
        arguments("exactly-once", refused(1, BILL, "charge"), step, "refused"),
        arguments("exactly-once", extraCharge(1, true), step, "done again"),
        arguments("all-or-nothing", stuck(1, BILL, 5, 0), "T1.1", "charge stuck"),
        arguments("all-or-nothing", extraCharge(1, false), "T1.1", "charge done"),
        arguments("all-or-nothing", new Ended(BILL, true), "T1.1", "completed"),
        arguments("all-or-nothing", new Ended(BILL, false), "T1.1", "undone"),
        arguments("all-end", new SetAside(BILL, "charge"), "T1.1", "set aside"),
        arguments("conserved", extraCharge(1, true), SHELF, "0 left"),
        arguments("once-per-request", new Ended(BILL, true), "T1.1", "effect"),
        arguments("once-per-request", new Ended(BILL, false), "T1.1", "no effect"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void aViolationIsExplainedByWhatEachFactClaims(
      String name, Fact fact, String subject, String value) {
    assertClaim(name, fact, subject, value);
  }
}
