package dev.faultline.scenario;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.ServiceLevelGates;
import dev.faultline.service.Service;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.UnlistedChecks;
import dev.faultline.workload.PlannedLoad;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts between the checks that a file states and those that its runs evaluate. A file's {@code
 * checks} add to the defaults, and only {@code skipChecks} takes any away, whereas {@link
 * Scenario#checks} is the complete list.
 */
public final class CheckSelection {

  /** The most operations that a run keeps in memory only for a check that it does not list. */
  public static final long MAX_HISTORY = 250_000;

  private CheckSelection() {}

  /**
   * Returns whether the file lists all its checks. A stored run has to repeat, a schedule, such as
   * a counterexample, exercises only a few, and another check could end a run before the violation
   * that is expected. An expected miss of a service level must not hide such a bug.
   */
  public static boolean hasOwnList(Scenario scenario) {
    return scenario.isStored()
        || scenario.schedule().isPresent()
        || (scenario.expect() instanceof Expectation.Broken broken
            && broken.check().isPresent()
            && !expectsMissedServiceLevel(scenario));
  }

  /** Returns whether the expected violation is that of a gate such as availability or latency. */
  public static boolean expectsMissedServiceLevel(Scenario scenario) {
    return scenario.expect() instanceof Expectation.Broken(Optional<String> name)
        && name.isPresent()
        && scenario.thresholds().stream()
            .anyMatch(gate -> gate.name().equals(name.get()) && ServiceLevelGates.includes(gate));
  }

  /** Returns the checks that the scenario's file lists. */
  public static List<Check> listed(Scenario scenario) {
    List<String> added = unlisted(scenario).added();
    return scenario.checks().stream().filter(check -> !added.contains(check.name())).toList();
  }

  public static UnlistedChecks unlisted(Scenario scenario) {
    return hasOwnList(scenario) ? UnlistedChecks.NONE : UnlistedChecks.in(scenario.extensions());
  }

  /** Returns a copy that lists all its checks. */
  public static Scenario withAllListed(Scenario scenario) {
    return scenario.edited(
        draft -> draft.extensions = draft.extensions.without(UnlistedChecks.class));
  }

  /** Makes the draft of a recording list the checks of its run, and skip the unfinished ones. */
  static void listEvaluated(ScenarioDraft draft, RunResult result) {
    List<String> tooLarge = UnlistedChecks.in(draft.extensions).tooLarge();
    draft.extensions =
        SkippedChecks.add(
            draft.extensions.without(UnlistedChecks.class),
            Stream.concat(tooLarge.stream(), gaveUp(result).stream()).toList());
    draft.checks = SkippedChecks.in(draft.extensions).removeFrom(draft.checks);
  }

  /** Returns the unlisted checks that gave up in a run that passed without them. */
  public static List<String> gaveUp(RunResult result) {
    return result.checks().stream()
        .filter(check -> result.verdict() == Verdict.PASS && check.verdict() == Verdict.UNDECIDED)
        .map(CheckResult::name)
        .toList();
  }

  /** Returns these checks, and the defaults of a generated scenario that it does not skip. */
  public static List<Check> withDefaults(
      List<Check> listed, ScenarioDraft draft, AvailableChecks available) {
    List<Check> missing = missingFrom(listed, draft.system, draft.recovery, available);
    return SkippedChecks.in(draft.extensions)
        .removeFrom(Stream.concat(listed.stream(), missing.stream()).toList());
  }

  /**
   * Adds the default checks to a scenario that was read, and removes the skipped ones.
   *
   * @param hasList whether the file has the key {@code checks}; if not, it was read with defaults
   */
  public static Scenario complete(
      Scenario read, boolean hasList, AvailableChecks available, Optional<Service> service) {
    SkippedChecks skipped = SkippedChecks.in(read.extensions());
    if (hasOwnList(read)) {
      return read.edited(draft -> draft.checks = skipped.removeFrom(read.checks()));
    }
    List<Check> listed = hasList ? skipped.removeFrom(read.checks()) : List.of();
    List<Check> missing =
        skipped.removeFrom(missingFrom(listed, read.system(), read.recovery(), available));
    List<Check> tooLarge =
        missing.stream()
            .filter(check -> hasList && readsHistory(check, service) && isTooLarge(read))
            .toList();
    List<Check> added = missing.stream().filter(check -> !tooLarge.contains(check)).toList();
    return read.edited(draft -> {
      draft.checks = Stream.concat(listed.stream(), added.stream()).toList();
      if (!missing.isEmpty()) {
        draft.extensions =
            draft.extensions.with(new UnlistedChecks(names(added), names(tooLarge), hasList));
      }
    });
  }

  /**
   * Returns what a file has to state to get the checks of a scenario. Its list is empty if the file
   * needs no key {@code checks}.
   */
  public static Scenario forFile(Scenario scenario, AvailableChecks available) {
    List<String> tooLarge = unlisted(scenario).tooLarge();
    Stream<String> removed =
        names(missingFrom(scenario.checks(), scenario.system(), scenario.recovery(), available))
            .stream()
            .filter(name -> !hasOwnList(scenario) && !tooLarge.contains(name));
    Stream<String> skipped =
        SkippedChecks.in(scenario.extensions()).within(available).names().stream();
    return scenario.edited(draft -> {
      draft.checks = listed(scenario);
      draft.extensions =
          SkippedChecks.add(
              draft.extensions.without(SkippedChecks.class),
              Stream.concat(skipped, removed).toList());
    });
  }

  /** A program cannot declare its guarantee, so a listed model is that guarantee. */
  private static List<Check> missingFrom(
      List<Check> checks, SystemSection system, HealingPolicy recovery, AvailableChecks available) {
    boolean statesGuarantee =
        system.hasExternalProcesses()
            && checks.stream().anyMatch(check -> check.consistencyModel().isPresent());
    return available.usual(recovery).stream()
        .filter(usual -> !statesGuarantee || usual.consistencyModel().isEmpty())
        .filter(usual -> checks.stream().noneMatch(check -> covers(check, usual)))
        .toList();
  }

  /** No stronger model covers {@code eventual}, which alone adds final reads to the run. */
  private static boolean covers(Check check, Check usual) {
    return check.equals(usual)
        || usual
            .consistencyModel()
            .filter(model -> model != ConsistencyModel.EVENTUAL)
            .flatMap(model -> check.consistencyModel().filter(other -> other.implies(model)))
            .isPresent();
  }

  private static boolean readsHistory(Check check, Optional<Service> service) {
    return check.consistencyModel().isPresent()
        || service.stream()
            .flatMap(used -> used.rules().stream())
            .anyMatch(rule -> rule.name().equals(check.name()) && rule.readsHistory());
  }

  private static boolean isTooLarge(Scenario scenario) {
    if (scenario.retention() == Retention.FULL || !scenario.drawsOperations()) {
      return false;
    }
    // One round trip to a server, and one from there to its replicas.
    Duration latency = RttScaledDefaults.of(scenario).orElseThrow().multipliedBy(2);
    return scenario
        .workload()
        .filter(load -> PlannedLoad.exceeds(load, scenario.duration(), latency, MAX_HISTORY))
        .isPresent();
  }

  private static List<String> names(List<Check> checks) {
    return checks.stream().map(Check::name).toList();
  }
}
