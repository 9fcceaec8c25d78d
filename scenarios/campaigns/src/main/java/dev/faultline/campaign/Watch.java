package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The eye on a thread: code that never returns is found by the number of the run's event, which no
 * longer changes, and by how long the thread worked or waited at it. That time is the thread's own,
 * so nothing depends on what else the machine has to do.
 */
final class Watch {
  /** Looks are that far apart. What lasts is counted in looks: while a machine sleeps, none are. */
  static final Duration LOOK = Duration.ofMillis(50);

  /** Most events that take long are over by then, and nobody need ask what their thread does. */
  private static final long UNSUSPICIOUS_LOOKS = 20;

  private final Pulse pulse;
  private final Duration patience;
  private final long unsuspicious;
  private @Nullable Glance seen;
  private long progress;
  private long looks;
  private long clock;
  private long worked;
  private long waited;

  /** What a thread simulates; the simulation is missing while it is set up. */
  record Glance(Thread thread, Scenario scenario, Optional<Simulation> simulation) {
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

  /**
   * @param patience how long a thread may work or wait at an event
   */
  Watch(Pulse pulse, Duration patience) {
    this.pulse = pulse;
    this.patience = patience;
    this.unsuspicious = Math.clamp(patience.dividedBy(LOOK) / 4, 1, UNSUSPICIOUS_LOOKS);
  }

  /** One look; tells of code that will not return. */
  Optional<Hang> look(@Nullable Glance now) {
    if (now == null || now != seen || now.progress() != progress) {
      seen = now;
      progress = now == null ? -1 : now.progress();
      looks = 0;
      return Optional.empty();
    }
    if (ProgramExit.isCalledBy(now.thread())) {
      return Optional.of(hang(now, Hang.Cause.EXITS));
    }
    if (++looks >= unsuspicious) {
      measure(now.thread());
    }
    return looks > unsuspicious && worked + waited >= patience.toNanos()
        ? Optional.of(hang(now, waited > worked ? Hang.Cause.WAITS : Hang.Cause.WORKS))
        : Optional.empty();
  }

  private void measure(Thread thread) {
    long before = clock;
    clock = pulse.workedNanos(thread);
    if (looks == unsuspicious) {
      worked = 0;
      waited = 0;
    } else if (clock - before < LOOK.toNanos() / 2 && pulse.waits(thread)) {
      waited += LOOK.toNanos();
    } else {
      worked += clock - before;
    }
  }

  private Hang hang(Glance at, Hang.Cause cause) {
    return Hang.of(
        at.scenario(), cause, at.events(), at.now(), List.of(at.thread().getStackTrace()));
  }
}
