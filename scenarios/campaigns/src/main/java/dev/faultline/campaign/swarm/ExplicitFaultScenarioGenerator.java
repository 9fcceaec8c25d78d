package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.QuorumOnlyRecoveryValidator;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.values.Rate;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Generates the scenario of a seed that has faults which the base scenario states, beside generated
 * ones. They describe the user's environment, so they may exceed the fault budget.
 *
 * <p>The system stays as written, unless {@code fuzz} varies it: a target names its servers, and a
 * pause is long or short only in relation to its timeouts.
 */
final class ExplicitFaultScenarioGenerator {
  /** A lower rate leaves a run at least this many operations. */
  private static final double MIN_OPERATIONS = 500;

  private final ReschedulableFaults statedFaults;
  private final PinnedScenarioSections pinned;
  private final Scenario base;
  private final Protocols protocols;
  private final Function<PinnedScenarioSections, Scenario> generator;
  private final SeededRandom random;

  /** The {@code generator} draws this seed's scenario, keeping the given sections. */
  ExplicitFaultScenarioGenerator(
      ReschedulableFaults statedFaults,
      PinnedScenarioSections pinned,
      Protocols protocols,
      long seed,
      Function<PinnedScenarioSections, Scenario> generator) {
    this.statedFaults = statedFaults;
    this.pinned = pinned;
    this.base = pinned.base();
    this.protocols = protocols;
    this.generator = generator;
    this.random = SeededRandom.of("stated faults", seed);
  }

  /** Returns the seed's scenario; empty if the seed gets no stated fault, or none fits it. */
  Optional<Scenario> scenario() {
    if (random.at("present").uniform() >= statedFaults.share()) {
      return Optional.empty();
    }
    boolean isBeyondBudget = statedFaults.isBeyondBudget();
    boolean isLimited =
        pinned.generator().filter(family -> family.limitsDowntime(base)).isPresent();
    ExplicitFaultRescheduler scheduler =
        new ExplicitFaultRescheduler(
            statedFaults.faults(),
            base.duration(),
            pinned.generator().map(family -> family.earliestFault(base)).orElse(Duration.ZERO),
            !isBeyondBudget && !isLimited,
            random.at("faults"));
    Supplier<Scenario> drawn = () -> inDrawnEnvironment(scheduler);
    Supplier<Scenario> written = () -> inWrittenEnvironment(scheduler);
    // Later attempts take more from the base scenario, which the faults are known to fit.
    List<Supplier<Scenario>> attempts = new ArrayList<>();
    boolean isWritten = random.at("environment").chance(0.5);
    // Beyond the budget, a scenario may rely on repairs that further faults would prevent.
    boolean reliesOnRepairs =
        isBeyondBudget && QuorumOnlyRecoveryValidator.isUncertain(statedFaults.faults());
    if (!isWritten && !reliesOnRepairs) {
      attempts.add(() -> withGeneratedFaults(drawn.get()));
      attempts.add(() -> withGeneratedFaults(withWrittenClients(drawn.get())));
    } else if (!isBeyondBudget) {
      attempts.add(() -> withGeneratedFaults(written.get()));
    }
    attempts.add(() -> withoutGeneratedFaults(written.get()));
    return attempts.stream().flatMap(attempt -> valid(attempt).stream()).findFirst();
  }

  private Scenario inDrawnEnvironment(ExplicitFaultRescheduler scheduler) {
    Scenario drawn = generator.apply(keepingSystem());
    return withStatedFaults(drawn, drawn.workload(), scheduler);
  }

  /** Keeps the network, disks, clocks and workload, on which the harm of a fault can depend. */
  private Scenario inWrittenEnvironment(ExplicitFaultRescheduler scheduler) {
    Scenario drawn =
        generator.apply(keepingSystem().andUnlessVaried(Kept.NETWORK, Kept.DISK, Kept.CLOCKS));
    // A closed loop has no rate that could limit the number of operations.
    Optional<WorkloadSettings> workload =
        base.workload()
            .filter(load -> drawsWorkload() && base.drawsOperations() && load.rate().isPresent())
            .or(drawn::workload);
    return withWrittenClients(withStatedFaults(drawn, workload, scheduler));
  }

  private PinnedScenarioSections keepingSystem() {
    // Such a generator keeps the servers anyway, and what it varies does not affect the faults.
    return pinned.generator().flatMap(ScenarioGeneratorPlugin::variedSettings).isPresent()
        ? pinned
        : pinned.andUnlessVaried(Kept.SYSTEM);
  }

  private boolean drawsWorkload() {
    return !pinned.includes(Kept.WORKLOAD)
        && !pinned.isVaried(Kept.WORKLOAD)
        && !pinned.keepsOperationMix();
  }

  /** Replaces the generated faults with stated ones, and lengthens the run to hold them. */
  private Scenario withStatedFaults(
      Scenario drawn, Optional<WorkloadSettings> workload, ExplicitFaultRescheduler scheduler) {
    boolean isFixed = pinned.duration() || pinned.fuzz().duration().isPresent();
    Duration wanted = drawn.duration().plus(scheduler.span()).truncatedTo(ChronoUnit.MILLIS);
    Duration needed = Collections.min(List.of(base.duration(), wanted));
    Duration duration =
        isFixed ? drawn.duration() : Collections.max(List.of(drawn.duration(), needed));
    return drawn.edited(draft -> {
      draft.duration = duration;

      draft.workload =
          workload.map(load -> drawsWorkload() ? limited(load, duration, drawn) : load);
      draft.faults = scheduler.within(duration, draft.workload.flatMap(WorkloadSettings::rate));
    });
  }

  /** Lowers the rate, so that a run of this length has no more operations than the drawn one. */
  private static WorkloadSettings limited(
      WorkloadSettings load, Duration duration, Scenario drawn) {
    Rate usual = drawn.workload().flatMap(WorkloadSettings::rate).orElseThrow();
    double operations =
        Math.max(MIN_OPERATIONS, (double) drawn.duration().toNanos() / usual.meanNanos());
    double most = ValueRangeSampler.rounded(operations * 1e9 / (double) duration.toNanos());
    return load.rate().orElseThrow().perSecond() <= most
        ? load
        : ExplicitFuzzSettings.with(load, "rate", Optional.of(new Rate(most)));
  }

  private Scenario withWrittenClients(Scenario drawn) {
    return pinned.fuzz().clients().isPresent() || base.workload().isEmpty()
        ? drawn
        : drawn.edited(draft ->
            draft.workload =
                drawn.workload().map(load -> load.withClients(base.workload().get().clients())));
  }

  /** Generates further faults, except those that would add to the size of a stated one. */
  private Scenario withGeneratedFaults(Scenario stated) {
    Budgets budgets = Budgets.of(protocols.deploy(stated.system()));
    boolean delays =
        stated.faults().stream().anyMatch(fault -> !budgets.alwaysTolerates(fault.effect()));
    boolean damages =
        stated.faults().stream().anyMatch(ExplicitFaultRescheduler::doesLastingDamage);
    return completed(
        stated,
        fault ->
            (!delays || budgets.alwaysTolerates(fault.effect()))
                && (!damages || !ExplicitFaultRescheduler.doesLastingDamage(fault)));
  }

  private Scenario withoutGeneratedFaults(Scenario stated) {
    return completed(stated, fault -> false);
  }

  /** Draws further faults, the recovery and the checks, as for a scenario that keeps its faults. */
  private Scenario completed(Scenario stated, Predicate<Fault> isWanted) {
    Scenario all = generator.apply(pinned.allOf(stated));
    List<Fault> faults =
        all.faults().stream().filter(isWanted.or(stated.faults()::contains)).toList();
    return all.edited(draft -> draft.faults = faults);
  }

  /**
   * Rejects a scenario that lacks a node which the faults name, or that exceeds the fault budget
   * only because of what was drawn around them.
   */
  private Optional<Scenario> valid(Supplier<Scenario> attempt) {
    try {
      return Optional.of(attempt.get())
          .filter(scenario -> !statedIn(scenario).isEmpty())
          .filter(this::isValid)
          .filter(this::isAsToleratedAsWritten);
    } catch (IllegalArgumentException unfit) {
      return Optional.empty();
    }
  }

  /** If no file can express the base, its faults are known to fit only its own nodes. */
  private boolean isValid(Scenario scenario) {
    ScenarioValidator validator = new ScenarioValidator(protocols);
    return validator.accepts(scenario) || (hasNodesOfBase(scenario) && !validator.accepts(base));
  }

  private boolean hasNodesOfBase(Scenario scenario) {
    return scenario.system().equals(base.system())
        && scenario
            .workload()
            .map(WorkloadSettings::clients)
            .equals(base.workload().map(WorkloadSettings::clients));
  }

  private boolean isAsToleratedAsWritten(Scenario scenario) {
    Scenario written = base.edited(draft -> draft.faults = statedIn(scenario));
    // Without a recovery phase, any number of servers may stay down.
    if (scenario.recovery() != HealingPolicy.NONE && FaultBudgetCheck.permits(written, protocols)) {
      return FaultBudgetCheck.permits(scenario, protocols);
    }
    return FaultBudgetCheck.excess(scenario, protocols).isEmpty()
        || !FaultBudgetCheck.excess(written, protocols).isEmpty();
  }

  private List<Fault> statedIn(Scenario scenario) {
    List<String> ids = scenario.faults().stream().map(Fault::id).toList();
    return base.faults().stream().filter(fault -> ids.contains(fault.id())).toList();
  }
}
