package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.balancer.policy.Host;
import java.util.Optional;

/** Ramps up the traffic to recovered hosts, in fixed steps so that few distinct factors occur. */
final class SlowStart {
  private static final int STEPS = 20;

  private final Optional<SlowStartSettings> settings;
  private final Runnable changed;
  private final Optional<Timer> timer;
  private final byte[] stepsLeft;

  SlowStart(Context<?> context, Optional<SlowStartSettings> settings, int hosts, Runnable changed) {
    this.settings = settings;
    this.changed = changed;
    this.timer = settings.map(any -> context.timer("slow start", this::step));
    this.stepsLeft = new byte[hosts];
  }

  void begin(Host host) {
    if (settings.isPresent()) {
      stepsLeft[host.index()] = STEPS;
      scheduleStep();
    }
  }

  /** Returns the host's slow start factor, taken at the midpoint of its current step. */
  double slowStartFactor(Host host) {
    int left = stepsLeft[host.index()];
    return left == 0 ? 1 : settings.orElseThrow().weight(1 - (left - 0.5) / STEPS);
  }

  private void step() {
    for (int i = 0; i < stepsLeft.length; i++) {
      if (stepsLeft[i] > 0 && --stepsLeft[i] > 0) {
        scheduleStep();
      }
    }
    changed.run();
  }

  private void scheduleStep() {
    Timer next = timer.orElseThrow();
    if (!next.isRunning()) {
      next.restart(settings.orElseThrow().window().toNanos() / STEPS);
    }
  }
}
