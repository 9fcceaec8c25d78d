package dev.faultline.output.terminal;

import dev.faultline.execution.SimulationStartListener;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports a slow run of programs in lines, which a pipe shows too. A bar would not advance in the
 * start of the programs and in the recovery phase, which can be most of such a run.
 */
public final class RunProgressReporter implements SimulationStartListener, AutoCloseable {
  public static final Duration FIRST_DELAY = Duration.ofSeconds(10);

  private final Consumer<String> out;
  private final PeriodicStatusPrinter printer;
  private Optional<String> firstNote;
  private String phase = "starting the programs";
  private Optional<Simulation> running = Optional.empty();
  private long durationNanos;

  /**
   * Starts reporting after a delay.
   *
   * @param firstNote is printed before the first report, if there is one
   */
  public RunProgressReporter(Consumer<String> out, Duration delay, Optional<String> firstNote) {
    this.out = out;
    this.firstNote = firstNote;
    this.printer = new PeriodicStatusPrinter(this::print, delay, this::status);
  }

  @Override
  public synchronized void onProgress(Scenario scenario, Optional<Simulation> simulation) {
    running = simulation;
    durationNanos = scenario.duration().toNanos();
  }

  /** Notes that the run has ended, and only its summary can still take time. */
  public synchronized void ended() {
    running = Optional.empty();
    phase = "running without faults, which the summary compares with";
  }

  /** Returns a line with the verdict, unless no run without faults can delay the summary. */
  public static Optional<String> earlyVerdict(RunResult result) {
    if (result.traffic().serviceLevels().faults().isEmpty()) {
      return Optional.empty();
    }
    String check =
        result.violations().stream()
            .findFirst()
            .map(first -> " (" + OutputSanitizer.of(first.check()) + ")")
            .orElse("");
    return Optional.of("the verdict is " + result.verdict() + check);
  }

  private void print(String report) {
    firstNote.ifPresent(out);
    firstNote = Optional.empty();
    out.accept(report);
  }

  private synchronized String status() {
    return running.map(this::describe).orElse(phase);
  }

  /** Reads the run without synchronization, as the watchdog does: the figures may be a bit old. */
  private String describe(Simulation run) {
    long now = run.now().toNanos();
    String time =
        now < durationNanos
            ? NumberFormats.duration(now)
                + " of "
                + NumberFormats.duration(durationNanos)
                + " simulated"
            : NumberFormats.duration(now - durationNanos) + " of the recovery phase simulated";
    return time + ", " + NumberFormats.count(run.events(), "event");
  }

  @Override
  public void close() {
    printer.close();
  }
}
