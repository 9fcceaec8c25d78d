package dev.faultline.campaign.likelihood;

import dev.faultline.campaign.likelihood.StepLog.Step;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.StartCondition;
import dev.faultline.random.EventFork;
import dev.faultline.reports.page.Likelihood.PassingRun;
import dev.faultline.reports.page.Likelihood.Row;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SloSectionPruner;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the passing run that has the longest prefix in common with a failing one. */
record PassingRunFinder(FailingRun run, Futures futures, SimulationStartListener listener) {
  private static final int MAX_ROWS = 20;
  private static final int MAX_REMOVED_OPERATIONS = 20;

  /** Leaves room for a suffix within the limit on the names of scenarios. */
  private static final int MAX_NAME_LENGTH = 90;

  /** The share of the budget after which no further fault is removed. */
  private static final double BUDGET_SHARE = 1.0 / 3;

  /** The passing run as a scenario, and compared with the failing run. */
  record Found(Scenario scenario, PassingRun comparison) {}

  /** Removes one fault at a time, the latest first, because the runs agree until it begins. */
  Optional<Found> withoutOneFault() {
    List<FaultAction> actions = run.result().actions();
    for (FaultSpan fault : run.result().faults().reversed()) {
      if (!fault.skipped().isEmpty() || fault.from() > run.violation().time()) {
        continue;
      }
      if (futures.usedShare() > BUDGET_SHARE || !futures.affords(1)) {
        break;
      }
      List<FaultAction> others = new ArrayList<>(actions);
      others.removeIf(action -> action.id().equals(fault.id()));
      Scenario variant = withFaults(run.scenario(), others);
      Optional<Found> found =
          attempt(variant, "without " + fault.title(), Optional.of(fault.id()), fault.from());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Removes one listed operation at a time, the latest first. */
  Optional<Found> withoutOneOperation() {
    List<PlannedOperation> listed = run.scenario().operations();
    // A scenario without listed operations would generate some.
    if (listed.size() < 2) {
      return Optional.empty();
    }
    List<PlannedOperation> latest =
        listed.stream()
            .filter(operation -> operation.at().toNanos() <= run.violation().time())
            .sorted(Comparator.comparing(PlannedOperation::at).reversed())
            .limit(MAX_REMOVED_OPERATIONS)
            .toList();
    for (PlannedOperation operation : latest) {
      if (!futures.affords(1)) {
        break;
      }
      List<PlannedOperation> others = new ArrayList<>(listed);
      others.remove(operation);
      Scenario variant =
          withFaults(run.scenario(), run.result().actions())
              .edited(draft -> draft.operations = others);
      long from = operation.at().toNanos();
      String change =
          "without the operation of " + operation.client() + " at " + NumberFormats.moment(from);
      Optional<Found> found = attempt(variant, change, Optional.empty(), from);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Found> attempt(
      Scenario variant, String change, Optional<String> fault, long from) {
    Simulation simulation = run.simulate(variant, listener);
    futures.spend(simulation.events());
    return simulation.violations().isEmpty()
        ? found(variant, change, fault, from)
        : Optional.empty();
  }

  /** Returns the run of a fork, unless it violates some check. */
  Optional<Found> of(EventFork fork) {
    Scenario forked = run.forked(List.of(fork));
    RunResult result = run.finish(run.start(forked, Options.DEFAULT, listener));
    futures.spend(result.events());
    if (!result.violations().isEmpty()) {
      return Optional.empty();
    }
    String change =
        "with other random draws"
            + (fork.after() == 0 ? "" : " after event " + NumberFormats.count(fork.after()));
    return found(
        withFaults(forked, result.actions()),
        change,
        Optional.empty(),
        run.index().time(fork.after()));
  }

  private static Scenario withFaults(Scenario scenario, List<FaultAction> actions) {
    return scenario.edited(
        draft -> draft.faults = actions.stream().<Fault>map(Fault.Once::new).toList());
  }

  private Optional<Found> found(
      Scenario variant, String change, Optional<String> fault, long from) {
    Scenario whole =
        standalone(
            variant, fault.isPresent() ? change + " at " + NumberFormats.moment(from) : change);
    // A frequent bug may strike again after the horizon; the scenario then has to end there.
    List<Scenario> candidates = new ArrayList<>(List.of(whole));
    run.horizon().ifPresent(horizon -> candidates.add(endingAt(whole, horizon)));
    // Expecting a violation turns off the invariants that detect its cause, which may still fail.
    List<String> active = invariants(variant);
    if (!active.containsAll(invariants(whole))) {
      candidates.addAll(
          candidates.stream().map(each -> withViolatedInvariantOnly(each, active)).toList());
    }
    return candidates.stream()
        .flatMap(candidate -> passing(candidate).stream())
        .findFirst()
        .map(passing ->
            new Found(passing, compare(variant, change + limits(whole, passing), fault, from)));
  }

  /** Says in which ways a run passes only because less was checked than in the whole scenario. */
  private String limits(Scenario whole, Scenario passing) {
    List<String> limits = new ArrayList<>();
    if (passing.duration().compareTo(whole.duration()) < 0
        || !passing.recovery().equals(whole.recovery())) {
      limits.add("only up to " + NumberFormats.moment(passing.duration().toNanos()));
    }
    if (!invariants(passing).containsAll(invariants(whole))) {
      limits.add("other invariants are off");
    }
    if (passing.expect() instanceof Expectation.Undecided) {
      limits.add("a check is undecided");
    }
    return limits.isEmpty() ? "" : " (" + String.join("; ", limits) + ")";
  }

  private static Scenario standalone(Scenario variant, String change) {
    String name = variant.name();
    return SloSectionPruner.prune(variant)
        .edited(draft -> {
          draft.name = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)) + "-passing";
          draft.about = "The failing run of " + name + " " + change + ".";
          draft.recorded = Optional.empty();
          draft.found = Optional.empty();
          // The section says that a system.upgrade without such a fault is no mistake.
          draft.fuzz = draft.system.upgrade().map(any -> FuzzSection.USUAL);
          draft.expect = new Expectation.Pass();
          if (!variant.drawsOperations() && !variant.thresholds().isEmpty()) {
            // The operations were recorded at the stated rate, so the gates still apply to it.
            DiagnosticPolicy policy = DiagnosticPolicy.in(draft.extensions);
            draft.extensions =
                draft.extensions.with(policy.ignoring(CommonDiagnostics.LOAD_NO_EFFECT.id()));
          }
        });
  }

  private Scenario withViolatedInvariantOnly(Scenario scenario, List<String> invariants) {
    List<Check> checks = new ArrayList<>(scenario.checks());
    checks.removeIf(check -> check instanceof Check.Rules || check instanceof Check.Rule);
    if (invariants.contains(run.violation().check())) {
      checks.addFirst(new Check.Rule(run.violation().check()));
    }
    return scenario.edited(draft -> draft.checks = checks);
  }

  private List<String> invariants(Scenario scenario) {
    return scenario.prepare(run.protocols()).invariants().stream().map(Invariant::name).toList();
  }

  private static Scenario endingAt(Scenario scenario, Duration end) {
    return scenario.edited(draft -> {
      draft.duration = end;
      draft.recovery = HealingPolicy.NONE;
      draft.measure = Optional.empty();
      draft.operations =
          scenario.operations().stream().filter(each -> each.at().compareTo(end) < 0).toList();
      draft.faults = scenario.faults().stream().filter(each -> beginsBefore(each, end)).toList();
      draft.checks =
          scenario.checks().stream().filter(check -> !(check instanceof Check.Limit)).toList();
    });
  }

  private static boolean beginsBefore(Fault fault, Duration end) {
    return !(fault instanceof Fault.Once(FaultAction action)
        && action.start() instanceof StartCondition.At(Duration time)
        && time.compareTo(end) >= 0);
  }

  /** Runs a valid scenario to its end, and returns it with its verdict unless it fails. */
  private Optional<Scenario> passing(Scenario scenario) {
    if (!new ScenarioValidator(run.protocols()).accepts(scenario)) {
      return Optional.empty();
    }
    RunResult result = run.start(scenario, Options.DEFAULT, listener).run();
    futures.spend(result.events());
    // A check may have nothing to evaluate without the fault; an aborted run does not count.
    if (result.verdict() == Verdict.UNDECIDED && result.end() >= scenario.duration().toNanos()) {
      return Optional.of(scenario.edited(draft -> draft.expect = new Expectation.Undecided()));
    }
    return Optional.of(scenario).filter(passed -> result.verdict() == Verdict.PASS);
  }

  private PassingRun compare(Scenario variant, String change, Optional<String> fault, long from) {
    StepLog.Steps failing = StepLog.of(run, run.scenario(), time -> time >= from, listener);
    StepLog.Steps passing = StepLog.of(run, variant, time -> time >= from, listener);
    futures.spend(failing.events());
    futures.spend(passing.events());
    long traced = Math.min(failing.until(), passing.until());
    // The failing run stops at its violation, so all later steps would differ.
    long end = Math.min(traced - 1, run.violation().time());
    List<Row> onlyFailing = onlyIn(failing, passing, end);
    List<Row> onlyPassing = onlyIn(passing, failing, end);
    return new PassingRun(
        change,
        fault,
        onlyFailing.stream().limit(MAX_ROWS).toList(),
        onlyPassing.stream().limit(MAX_ROWS).toList(),
        Math.max(onlyFailing.size(), onlyPassing.size()) > MAX_ROWS
            || end < run.violation().time());
  }

  private static List<Row> onlyIn(StepLog.Steps one, StepLog.Steps other, long end) {
    Set<String> shared =
        other.steps().stream().map(PassingRunFinder::key).collect(Collectors.toSet());
    return one.steps().stream()
        .filter(step -> step.time() <= end && !shared.contains(key(step)))
        .map(step -> new Row(step.event(), step.time(), step.brief()))
        .toList();
  }

  /** Identifies a step in both runs, whose events have different numbers. */
  private static String key(Step step) {
    return step.time() + " " + step.text();
  }
}
