package dev.faultline.execution;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.recording.Recording;
import dev.faultline.recording.RecordingWindow;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.LossRetransmission;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.Lazy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario to its end. Each call starts a new, independent run, and all of them have the
 * same fingerprint.
 */
public final class Execution {
  /** The number of {@link Checkpoint}s per run. */
  private static final int CHECKPOINTS = 500;

  private final Scenario scenario;
  private final Protocols protocols;
  private final boolean keepGoing;
  private final SimulationStartListener listener;
  private final Mode mode;
  private final Supplier<Diagnostics> diagnostics;
  private final boolean requiresFaults;

  private enum Mode {
    /** Users' code may have static state, on which two threads would race. */
    ANY_CODE,
    BUILT_IN,
    BUILT_IN_WITH_PARALLEL_BASELINE
  }

  /** A listener for every trace entry of a run, with the run's fingerprint so far. */
  public interface Witness {
    /**
     * Receives one trace entry: an event, a fact, or a sent or lost message.
     *
     * @param fingerprint the hash of the run so far; 0 while the run is being set up
     */
    void on(TraceEntry entry, long fingerprint);
  }

  /**
   * Prepares to run a scenario.
   *
   * @param protocols must include the scenario's protocol
   * @param keepGoing whether the run continues after a violation
   */
  public Execution(Scenario scenario, Protocols protocols, boolean keepGoing) {
    this(
        scenario,
        protocols,
        keepGoing,
        SimulationStartListener.NONE,
        Mode.ANY_CODE,
        new Lazy<>(() -> ScenarioDiagnostics.of(scenario, protocols, List.of())),
        /* requiresFaults= */ true);
  }

  private Execution(
      Scenario scenario,
      Protocols protocols,
      boolean keepGoing,
      SimulationStartListener listener,
      Mode mode,
      Supplier<Diagnostics> diagnostics,
      boolean requiresFaults) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.keepGoing = keepGoing;
    this.listener = listener;
    this.mode = mode;
    this.diagnostics = diagnostics;
    this.requiresFaults = requiresFaults;
  }

  /** Returns a copy whose runs have these diagnostics in place of those of the scenario alone. */
  public Execution withDiagnostics(Diagnostics known) {
    return new Execution(
        scenario, protocols, keepGoing, listener, mode, () -> known, requiresFaults);
  }

  /**
   * Returns a copy whose {@linkplain UntestedRuns untested runs} keep their verdict: for a
   * generated scenario, or for one of several seeds, which the caller judges together.
   */
  public Execution allowingUntestedRuns() {
    return new Execution(
        scenario, protocols, keepGoing, listener, mode, diagnostics, /* requiresFaults= */ false);
  }

  /** Returns a copy that reports each run to this listener, so that hangs can be detected. */
  public Execution withListener(SimulationStartListener other) {
    return new Execution(scenario, protocols, keepGoing, other, mode, diagnostics, requiresFaults);
  }

  /**
   * Returns a copy that relies on the run having only Faultline's own code, whose determinism is
   * tested: its {@link FirstRun} can record itself and simulate its baseline in parallel.
   */
  public Execution ofBuiltInCode() {
    return new Execution(
        scenario, protocols, keepGoing, listener, Mode.BUILT_IN, diagnostics, requiresFaults);
  }

  /** Returns a copy that also passes each run to {@code action}, once it has been set up. */
  Execution afterSetUp(Consumer<Simulation> action) {
    return withListener(listener.and((any, simulation) -> simulation.ifPresent(action)));
  }

  boolean isBuiltIn() {
    return mode != Mode.ANY_CODE;
  }

  /** Returns a copy that simulates its baseline in parallel, if that is safe and useful. */
  Optional<Execution> withParallelBaseline() {
    return isBuiltIn() && ParallelBaseline.isUseful(scenario)
        ? Optional.of(
            new Execution(
                scenario,
                protocols,
                keepGoing,
                listener,
                Mode.BUILT_IN_WITH_PARALLEL_BASELINE,
                diagnostics,
                requiresFaults))
        : Optional.empty();
  }

  public Scenario scenario() {
    return scenario;
  }

  public Protocols protocols() {
    return protocols;
  }

  /** Runs the scenario with the tracing and fingerprint options of the request. */
  public CompletedRun run(RunRequest request, Progress progress) {
    return execute(request, () -> false, progress).orElseThrow().run();
  }

  /** Runs the scenario without tracing or recording. */
  public CompletedRun run(Progress progress) {
    return run(RunRequest.plain(), progress);
  }

  /**
   * Runs the scenario and passes its steps to {@code trace}. It stops at the first violation, or
   * once {@code enough} returns true, which is polled at each checkpoint.
   */
  public void runUntil(BooleanSupplier enough, Consumer<TraceEntry> trace, Progress progress) {
    execute(RunRequest.tracedTo(trace), enough, progress);
  }

  /**
   * Runs the scenario up to its first violation and records everything that happens. If the
   * scenario keeps no operation history, only the last part of the run is recorded, and an
   * additional run is needed first to find where it ends.
   */
  public RunRecording record(Progress progress) {
    return record(Optional.empty(), new Recording(), progress);
  }

  /**
   * Runs the scenario up to its first violation, and writes its events to the given recording.
   *
   * @param known the result of an earlier run; it saves the run that is otherwise needed to find
   *     the end of a scenario without an operation history
   */
  RunRecording record(Optional<RunResult> known, Recording recording, Progress progress) {
    known
        .or(() ->
            scenario.retention() == Retention.FULL
                ? Optional.empty()
                : Optional.of(run(progress).result()))
        .filter(this::needsOnlyTail)
        .ifPresent(
            result -> recording.keepOnlyEndOf(lastEvent(result), scenario.system().nodes().size()));
    return record(recording, recording, true, progress);
  }

  /**
   * A history that only a check has kept needs its events to explain a violation. Without one, they
   * are recorded only if they fit in memory.
   */
  private boolean needsOnlyTail(RunResult result) {
    return !result.hasHistory()
        || (scenario.retention() == Retention.SUMMARY
            && result.events() > FirstRun.maxEvents(1)
            && result.violations().stream().map(Violation::check).allMatch(scenario::hasGate));
  }

  /** Runs the scenario up to its first violation, and records only a part of it. */
  public RunRecording record(RecordingWindow window, Progress progress) {
    Recording recording = new Recording();
    recording.keepOnly(window);
    return record(recording, recording, true, progress);
  }

  /** Records a run through a tape that fills the recording. */
  RunRecording record(
      Recording recording, TraceListener tape, boolean stopsAtViolation, Progress progress) {
    recording.filterLogs(protocols.secrets()::redacted);
    RunRequest request =
        new RunRequest(Options.DEFAULT.taping(tape), stopsAtViolation, Optional.empty());
    PreparedResult outcome = execute(request, () -> false, progress).orElseThrow();
    return new RunRecording(outcome.run(), recording, outcome.prepared(), protocols);
  }

  /** Returns the event with which a recording of the run ends. */
  static long lastEvent(RunResult result) {
    return result.violations().stream()
        .mapToLong(Violation::event)
        .filter(event -> event != Violation.AT_THE_END)
        .findFirst()
        .orElse(result.events());
  }

  private record PreparedResult(CompletedRun run, PreparedRun prepared) {}

  /** Runs the scenario with a memory reserve; empty if it was abandoned at a checkpoint. */
  private Optional<PreparedResult> execute(
      RunRequest request, BooleanSupplier abandon, Progress progress) {
    long began = System.nanoTime();
    SimulationFactory setup = new SimulationFactory(scenario, protocols, listener);
    return OutOfMemoryReserve.during(() -> simulate(setup, request, abandon, progress, began));
  }

  private Optional<PreparedResult> simulate(
      SimulationFactory setup,
      RunRequest request,
      BooleanSupplier abandon,
      Progress progress,
      long began) {
    boolean continues = keepGoing && !request.stopsAtViolation();
    Options options = request.options().keepGoing(continues);
    Optional<WitnessAdapter> watcher = request.witness().map(WitnessAdapter::new);
    Simulation simulation = setup.start(decoding(watcher.map(options::tracing).orElse(options)));
    watcher.ifPresent(each -> each.simulation = simulation);
    // The fault phase advances in steps of virtual time; pausing does not change a run.
    List<Checkpoint> checkpoints = new ArrayList<>();
    long step = scenario.duration().toNanos() / CHECKPOINTS;
    try (ParallelBaseline baseline =
        mode == Mode.BUILT_IN_WITH_PARALLEL_BASELINE
            ? new ParallelBaseline(scenario, protocols)
            : null) {
      for (int i = 1; i < CHECKPOINTS; i++) {
        simulation.runUntil(Duration.ofNanos(step * i));
        if (simulation.isStopped()) {
          break;
        }
        if (abandon.getAsBoolean()) {
          simulation.abandon();
          return Optional.empty();
        }
        checkpoints.add(new Checkpoint(step * i, simulation.events(), simulation.fingerprint()));
        progress.at((double) i / CHECKPOINTS);
        if (baseline != null) {
          baseline.reached(step * i);
        }
      }
      if (baseline != null) {
        baseline.handOverTo(simulation);
      }
    } catch (RuntimeException | Error thrown) {
      simulation.abandon();
      throw thrown;
    }
    RunResult result = simulation.run().redacted(protocols.secrets()::redacted);
    checkpoints.add(new Checkpoint(result.end(), result.events(), result.fingerprint()));
    PreparedRun prepared = setup.prepared();
    if (requiresFaults) {
      result = UntestedRuns.judge(scenario, result, prepared.deployment().names());
    }
    CompletedRun run =
        completed(result, prepared, checkpoints, continues, System.nanoTime() - began);
    return Optional.of(new PreparedResult(run, prepared));
  }

  private Options decoding(Options options) {
    return options
        .tape()
        .map(tape -> options.taping(DecodingTape.around(tape, scenario, protocols)))
        .orElse(options);
  }

  /** Describes a result that was obtained elsewhere, as in a campaign. */
  public CompletedRun completed(RunResult result) {
    return completed(result, scenario.prepare(protocols), List.of(), keepGoing, 0);
  }

  private CompletedRun completed(
      RunResult result,
      PreparedRun prepared,
      List<Checkpoint> checkpoints,
      boolean continued,
      long wallNanos) {
    result.readings().figures().ifPresent(all -> all.redactWith(protocols.secrets()::redacted));
    return new CompletedRun(
        scenario,
        result,
        checkpoints,
        continued,
        wallNanos,
        prepared.deployment().names(),
        ConsistencyGuaranteeWarnings.of(scenario, prepared.deployment(), protocols)
            .flatMap(ConsistencyGuaranteeWarnings::shortfall),
        WorkloadTimeoutWarning.of(scenario, prepared.deployment(), protocols, result),
        prepared.invariants().stream().map(Invariant::name).collect(Collectors.toSet()),
        LossRetransmission.occursIn(prepared.settings()),
        ModelScopes.of(scenario, protocols),
        diagnostics);
  }

  private static final class WitnessAdapter implements Consumer<TraceEntry> {
    private final Witness witness;
    private @Nullable Simulation simulation;

    WitnessAdapter(Witness witness) {
      this.witness = witness;
    }

    @Override
    public void accept(TraceEntry entry) {
      witness.on(entry, simulation == null ? 0 : simulation.fingerprint());
    }
  }
}
