package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Placement;
import dev.faultline.random.Chance;
import dev.faultline.scenario.form.Roster;
import dev.faultline.simulation.Healing;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.values.About;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A scenario, valid and complete: every default is filled in. Two scenarios with equal parts run
 * alike.
 */
@API(status = API.Status.STABLE)
public record Scenario(
    @About("For people, and for the folder of the results; the file's name when left out.")
        String name,
    @About("What the scenario shows, in one sentence.") String about,
    @About("The faults and operations are those of a run; nothing is drawn in their place.")
        Optional<Recording> recorded,
    @About(
            "The version of simulated behaviour; when left out, 1 in a recording or a found failure, otherwise the latest.")
        Semantics semantics,
    @About("The seed of every random decision.") long seed,
    @About("How random decisions are answered, other than by the seed alone.")
        Optional<Chance> chance,
    @About("Length of the fault phase, virtual time.") Duration duration,
    @About("What is tested.") SystemSection system,
    @About("The links between all nodes, clients included.") NetworkSection network,
    @About("The disks of all servers.") DiskSettings disk,
    @About("The clocks of all nodes.") ClockSettings clocks,
    @About("What clients do; without, there are none unless operations name them.")
        Optional<WorkloadSettings> workload,
    @About("When latency, availability and the load of servers are measured.")
        Optional<MeasureSection> measure,
    @About("Is each operation kept, or only counted unless a check reads them?")
        Optional<Retention> history,
    @About("Explicit operations instead of generated ones.") List<PlannedOperation> operations,
    @About("What goes wrong.") List<Fault> faults,
    @About("What is judged; when left out, all that can be.") List<Check> checks,
    @About("How the run should end.") Expectation expect,
    @About(
            "Does a calm follow the faults, in which the system must make progress? In one of a core"
                + " only a quorum heals.")
        Healing recovery,
    @About("Where a run gives up and is undecided.") Bounds bounds,
    @About("What may be drawn for each seed of a campaign; a single run takes no notice of it.")
        Optional<FuzzSection> fuzz,
    @About("The bug that it was made to show.") Optional<Found> found) {
  public Scenario {
    operations = List.copyOf(operations);
    faults = List.copyOf(faults);
    checks = List.copyOf(checks);
    // Campaigns and shrinking take nodes away.
    network = network.among(system, workload);
  }

  /** One that does not state its semantics. */
  public Scenario(
      String name,
      String about,
      Optional<Recording> recorded,
      long seed,
      Optional<Chance> chance,
      Duration duration,
      SystemSection system,
      NetworkSection network,
      DiskSettings disk,
      ClockSettings clocks,
      Optional<WorkloadSettings> workload,
      Optional<MeasureSection> measure,
      Optional<Retention> history,
      List<PlannedOperation> operations,
      List<Fault> faults,
      List<Check> checks,
      Expectation expect,
      Healing recovery,
      Bounds bounds,
      Optional<FuzzSection> fuzz,
      Optional<Found> found) {
    this(
        name,
        about,
        recorded,
        unstated(recorded.isPresent() || found.isPresent()),
        seed,
        chance,
        duration,
        system,
        network,
        disk,
        clocks,
        workload,
        measure,
        history,
        operations,
        faults,
        checks,
        expect,
        recovery,
        bounds,
        fuzz,
        found);
  }

  /** One that says nothing of measuring and of its history. */
  public Scenario(
      String name,
      String about,
      Optional<Recording> recorded,
      long seed,
      Optional<Chance> chance,
      Duration duration,
      SystemSection system,
      NetworkSection network,
      DiskSettings disk,
      ClockSettings clocks,
      Optional<WorkloadSettings> workload,
      List<PlannedOperation> operations,
      List<Fault> faults,
      List<Check> checks,
      Expectation expect,
      Healing recovery,
      Bounds bounds,
      Optional<FuzzSection> fuzz,
      Optional<Found> found) {
    this(
        name,
        about,
        recorded,
        seed,
        chance,
        duration,
        system,
        network,
        disk,
        clocks,
        workload,
        Optional.empty(),
        Optional.empty(),
        operations,
        faults,
        checks,
        expect,
        recovery,
        bounds,
        fuzz,
        found);
  }

  /**
   * The semantics of a scenario that states none. Only the first release stored runs without them.
   *
   * @param stored is it a recording or a failure that the program wrote?
   */
  static Semantics unstated(boolean stored) {
    return stored ? Semantics.V1 : Semantics.CURRENT;
  }

  /** Whether the program wrote it, as a recording or a failure, rather than a user. */
  public boolean isStored() {
    return recorded.isPresent() || found.isPresent();
  }

  /** Where servers and clients stand. */
  public Placement placement() {
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    return new Placement(
        network.geography().domains(), system.servers(), Roster.numbered("c", clients));
  }

  /** What is kept of operations; unless it says, a summary where clients draw many at once. */
  public Retention retention() {
    boolean many =
        drawsOperations() && workload.filter(WorkloadSettings::allowsSeveralOpen).isPresent();
    return history.orElse(many ? Retention.SUMMARY : Retention.FULL);
  }

  /** Do operations come from the workload's generator, rather than from a list? */
  public boolean drawsOperations() {
    return operations.isEmpty()
        && recorded.map(mark -> mark.generated().orElse(false)).orElse(true);
  }

  /** Are its operations a record of what the generator drew, rather than a list of its author's? */
  boolean replaysOperations() {
    return recorded.isPresent()
        && !drawsOperations()
        && (recorded.get().generated().isEmpty() || operations.isEmpty());
  }

  /** The same scenario, keeping so much of its operations; it runs alike. */
  public Scenario keeping(Retention other) {
    return edited(draft -> draft.history = Optional.of(other));
  }

  /** The same scenario under another seed. */
  public Scenario withSeed(long other) {
    return edited(draft -> draft.seed = other);
  }

  /**
   * What a run of this scenario wrote down: with the run's seed, and with the faults and operations
   * that happened in place of what drew them. Where only a summary is kept, the generator stays and
   * draws the same operations again.
   *
   * @param version the program that ran it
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
      draft.seed = result.seed();
      draft.operations = listed ? result.operations() : operations;
      draft.faults = result.actions().stream().<Fault>map(Fault.Once::new).toList();
      draft.fuzz = Optional.empty();
      draft.recorded = Optional.of(new Recording(version, result.fingerprint(), generated));
    });
  }

  /** The same scenario with some parts replaced. */
  public Scenario edited(Consumer<ScenarioDraft> edit) {
    ScenarioDraft draft = new ScenarioDraft(this);
    edit.accept(draft);
    return draft.scenario();
  }

  /**
   * Sets up one run. Each call makes fresh judges.
   *
   * @param protocols among them the one of this scenario
   */
  public PreparedRun prepare(Protocols protocols) {
    return Preparation.of(this, protocols);
  }

  /** Does a setting of its system go so ill with the rest that a file of it would be refused? */
  public boolean isMisfit(Protocols protocols) {
    return Preparation.refusal(this, protocols).isPresent();
  }

  /** Those of its checks that hold a measured value to a limit. */
  public List<Validation> thresholds() {
    return checks.stream()
        .flatMap(check ->
            check instanceof Check.Limit limit ? Stream.of(limit.threshold()) : Stream.empty())
        .toList();
  }
}
