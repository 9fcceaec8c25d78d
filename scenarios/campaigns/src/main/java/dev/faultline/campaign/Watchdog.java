package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.external.ExternalProcessSupervisor;
import dev.faultline.simulation.loading.PluginLoader;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a hung thread: one whose simulation stays at the same event while the thread computes or
 * waits for longer than the timeout. It counts only the time in which the thread uses the processor
 * or is blocked, so other load on the machine causes no false alarms.
 *
 * <p>The timeout is meant for users' code. {@link BuiltInCodeDetector} does work that the limits of
 * its settings bound, such as loading a million keys in one handler, and how long that takes
 * depends on the machine. It gets {@link #BUILT_IN_TIMEOUT}, which only a defect of ours exceeds.
 */
final class Watchdog {
  /**
   * The time between two checks of the watched thread. Waiting time is measured by counting these
   * checks, so time in which the machine is suspended is ignored.
   */
  static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The least time that built-in code may take for one event. */
  static final Duration BUILT_IN_TIMEOUT = Duration.ofMinutes(10);

  /** The most polls of one event before the thread is inspected. Most slow events end sooner. */
  private static final long GRACE_POLLS = 20;

  private final ThreadInspector probe;
  private final Duration timeout;
  private final long gracePolls;
  private @Nullable ActiveRun seen;
  private long progress;
  private long polls;
  private long clock;
  private long worked;
  private long waited;

  /** The part of {@link #worked} and {@link #waited} that built-in code took. */
  private long builtIn;

  /** The run that a thread is executing. The simulation is empty during setup. */
  record ActiveRun(Thread thread, Scenario scenario, Optional<Simulation> simulation) {
    private long events() {
      return simulation.map(Simulation::events).orElse(0L);
    }

    private long progress() {
      return simulation.map(Simulation::progress).orElse(0L);
    }

    private Duration now() {
      return simulation.map(Simulation::now).orElse(Duration.ZERO);
    }
  }

  Watchdog(ThreadInspector probe, Duration timeout) {
    this.probe = probe;
    this.timeout = timeout;
    this.gracePolls = Math.clamp(timeout.dividedBy(POLL_INTERVAL) / 4, 1, GRACE_POLLS);
  }

  /** Checks the thread once, and returns the hang if it has detected one. */
  Optional<Hang> check(@Nullable ActiveRun now) {
    if (now == null || waitsForWorker(now) || now != seen || now.progress() != progress) {
      seen = now;
      progress = now == null ? -1 : now.progress();
      polls = 0;
      return Optional.empty();
    }
    if (SystemExitDetector.isCalledBy(now.thread())) {
      return Optional.of(hang(now, Hang.Cause.EXITS));
    }
    if (++polls >= gracePolls) {
      measure(now.thread());
    }
    return polls > gracePolls && isOverdue()
        ? Optional.of(hang(now, waited > worked ? Hang.Cause.WAITS : Hang.Cause.WORKS))
        : Optional.empty();
  }

  private boolean isOverdue() {
    long total = worked + waited;
    return total - builtIn >= timeout.toNanos()
        || total >= Math.max(timeout.toNanos(), BUILT_IN_TIMEOUT.toNanos());
  }

  private boolean waitsForWorker(ActiveRun run) {
    return run.scenario().system().hasExternalProcesses()
        && PluginLoader.providers(ExternalProcessSupervisor.class).stream()
            .anyMatch(supervisor -> supervisor.takeOver(run.thread().threadId(), timeout));
  }

  private void measure(Thread thread) {
    long before = clock;
    clock = probe.cpuNanos(thread);
    if (polls == gracePolls) {
      worked = 0;
      waited = 0;
      builtIn = 0;
      return;
    }
    long spent = clock - before;
    if (spent < POLL_INTERVAL.toNanos() / 2 && probe.isBlocked(thread)) {
      spent = POLL_INTERVAL.toNanos();
      waited += spent;
    } else {
      worked += spent;
    }
    if (BuiltInCodeDetector.isAllOf(probe.stack(thread))) {
      builtIn += spent;
    }
  }

  private Hang hang(ActiveRun at, Hang.Cause cause) {
    return Hang.of(at.scenario(), cause, at.events(), at.now(), probe.stack(at.thread()));
  }
}
