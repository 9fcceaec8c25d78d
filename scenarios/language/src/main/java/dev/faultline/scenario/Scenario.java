package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Placement;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.values.About;
import dev.faultline.values.Sections;
import dev.faultline.values.Semantics;
import dev.faultline.values.WithoutKey;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A valid scenario with every default filled in. Equal scenarios produce identical runs.
 *
 * <p>Only the name of this type is stable. {@link #edited} changes a scenario.
 *
 * @param extensions the optional sections that {@link LanguageExtensions} registers
 */
@API(status = API.Status.STABLE)
public record Scenario(
    @About("The name in reports and of the results folder; the file name if omitted.") String name,
    @About("What the scenario shows, in one sentence.") String about,
    @About(
            "Marks a recorded run, whose faults and operations are replayed instead of drawn at random.")
        Optional<Recording> recorded,
    @About(
            "The version that wrote the file, whose defaults apply; if omitted, 1 in a recording or a stored failure, otherwise the latest.")
        Semantics semantics,
    @About("The seed of every random decision.") long seed,
    @About("Salts and priorities that change random draws without changing the seed.")
        Optional<RandomnessOverrides> randomness,
    @About("The length of the fault phase, in virtual time.") Duration duration,
    @About("The system under test.") SystemSection system,
    @About("The links between all nodes, clients included.") NetworkSection network,
    @About("The disks of all servers.") DiskSettings disk,
    @About("The clocks of all nodes.") ClockSettings clocks,
    @About("The client workload; if omitted, the only clients are those named in operations.")
        Optional<WorkloadSettings> workload,
    @About("The measurement period for latency, availability and server load.")
        Optional<MeasureSection> measure,
    @About(
            "Whether every operation is stored (full), or only counted unless a check needs them (summary).")
        Optional<Retention> history,
    @About("Explicit operations instead of generated ones.") List<PlannedOperation> operations,
    @About("The faults to inject.") List<Fault> faults,
    @About("Checks to evaluate in addition to the system's invariants and promised consistency.")
        List<Check> checks,
    @About("The expected verdict of the run.") Expectation expect,
    @About(
            "Whether a fault-free recovery phase follows, in which the system must make progress."
                + " With core, only a quorum is healed.")
        HealingPolicy recovery,
    @About("Event limits at which a run is aborted as undecided.") Bounds bounds,
    @About(
            "The settings that a campaign may randomize for each seed; a single run ignores this section.")
        Optional<FuzzSection> fuzz,
    @About("The bug that the scenario reproduces.") Optional<Found> found,
    @WithoutKey Sections extensions) {
  public Scenario {
    operations = List.copyOf(operations);
    faults = List.copyOf(faults);
    checks = List.copyOf(checks);
    // Campaigns and shrinking remove nodes, which failure domains may still list.
    network = network.among(system, workload);
  }

  /** Returns the section {@code schedule}. */
  public Optional<Schedule> schedule() {
    return extensions().get(Schedule.class);
  }

  /** Returns the section {@code prefix}. */
  public Optional<Prefix> prefix() {
    return extensions().get(Prefix.class);
  }

  /** Returns a copy without the section {@code explore}, which only that command reads. */
  public Scenario withoutExploreSection() {
    return extensions().get(ExploreSection.class).isEmpty()
        ? this
        : edited(draft -> draft.extensions = draft.extensions.without(ExploreSection.class));
  }

  /** Returns whether Faultline wrote this scenario, as a recording or a stored failure. */
  public boolean isStored() {
    return recorded.isPresent() || found.isPresent();
  }

  /** Returns the region, zone and rack of each server and client. */
  public Placement placement() {
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    return new Placement(
        network.geography().domains(), system.servers(), ScenarioNodes.numbered("c", clients));
  }

  /**
   * Returns whether a run keeps its full operation history or only a summary. The default is a
   * summary if the operations are generated and a client may have several in flight.
   */
  public Retention retention() {
    boolean many =
        drawsOperations() && workload.filter(WorkloadSettings::allowsSeveralOpen).isPresent();
    return history.orElse(many ? Retention.SUMMARY : Retention.FULL);
  }

  /** Returns whether operations come from the workload generator rather than from a list. */
  public boolean drawsOperations() {
    return operations.isEmpty()
        && schedule().isEmpty()
        && recorded.map(mark -> mark.generated().orElse(false)).orElse(true);
  }

  /** Returns whether the listed operations were recorded from the generator, not handwritten. */
  boolean replaysOperations() {
    return recorded.isPresent()
        && !drawsOperations()
        && (recorded.get().generated().isEmpty() || operations.isEmpty());
  }

  /** Returns a copy with another history retention, which does not change the run. */
  public Scenario keeping(Retention other) {
    return edited(draft -> draft.history = Optional.of(other));
  }

  /** Returns a copy with another seed. */
  public Scenario withSeed(long other) {
    return edited(draft -> draft.seed = other);
  }

  /**
   * Returns the recording of a run: this scenario with the run's seed, and with the faults and
   * operations that occurred in place of their generators. If only a summary is kept, the workload
   * generator stays and draws the same operations again.
   *
   * @param version the version of Faultline that ran it
   */
  public Scenario recording(RunResult result, String version) {
    boolean listed = retention() == Retention.FULL;
    Optional<Boolean> generated;
    if (drawsOperations()) {
      generated = listed ? Optional.empty() : Optional.of(true);
    } else {
      generated = replaysOperations() ? Optional.empty() : Optional.of(false);
    }
    return edited(draft -> {
      draft.semantics = Semantics.CURRENT;
      draft.seed = result.seed();
      draft.operations = listed ? result.operations() : operations;
      draft.faults = result.actions().stream().<Fault>map(Fault.Once::new).toList();
      draft.fuzz = Optional.empty();
      draft.extensions = draft.extensions.without(ExploreSection.class);
      CheckSelection.listEvaluated(draft, result);
      draft.recorded =
          Optional.of(new Recording(system.withServers(version), result.fingerprint(), generated));
    });
  }

  /** Returns a copy that is changed through a builder: {@code edited(draft -> draft.seed = 7)}. */
  public Scenario edited(Consumer<ScenarioDraft> edit) {
    ScenarioDraft draft = new ScenarioDraft(this);
    edit.accept(draft);
    return draft.scenario();
  }

  /**
   * Prepares one run. Each call creates new checkers.
   *
   * @param protocols must contain this scenario's protocol
   */
  public PreparedRun prepare(Protocols protocols) {
    return PreparedRunBuilder.of(this, protocols);
  }

  /** Like {@link #prepare} without the checkers, for analyses that do not run the scenario. */
  public PreparedRun prepareWithoutChecks(Protocols protocols) {
    return PreparedRunBuilder.withoutChecks(this, protocols, deployment -> {});
  }

  /**
   * Returns whether a protocol setting conflicts with the rest of this scenario, so that the loader
   * would reject it.
   */
  public boolean isMisfit(Protocols protocols) {
    return PreparedRunBuilder.refusal(this, protocols).isPresent();
  }

  /** Returns whether a result with this name is that of a gate. */
  public boolean hasGate(String name) {
    return thresholds().stream().anyMatch(gate -> gate.name().equals(name));
  }

  /** Returns the checks that are thresholds on metrics. */
  public List<Validation> thresholds() {
    return checks.stream()
        .flatMap(check ->
            check instanceof Check.Limit limit ? Stream.of(limit.threshold()) : Stream.empty())
        .toList();
  }
}
