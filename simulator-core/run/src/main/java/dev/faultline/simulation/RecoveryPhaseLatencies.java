package dev.faultline.simulation;

import dev.faultline.network.BurstLoss;
import dev.faultline.network.LinkDegradation;
import dev.faultline.node.Machine;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.random.Sampler;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/** The one-way latency of the fault-free network, and the disk sync time, while clients probe. */
record RecoveryPhaseLatencies(Distribution latency, Distribution sync) {
  private static final long MEDIAN = RandomValues.atQuantile(0.5);

  /**
   * Returns the environment that the protocol declares. If the system's timeouts are too short for
   * it, the scenario's faster network or disks are kept, so that the recovery is not itself a
   * fault.
   */
  static RecoveryPhaseLatencies of(Simulation simulation, Recovery recovery) {
    RecoveryPhaseLatencies declared =
        new RecoveryPhaseLatencies(recovery.latency(), recovery.sync());
    RunSettings settings = simulation.settings();
    if (simulation.deployment().timeouts().stream().allMatch(declared::suits)) {
      return declared;
    }
    return new RecoveryPhaseLatencies(
        faster(declared.latency, settings.network().link().latency()),
        faster(declared.sync, settings.disk().sync()));
  }

  /** Returns whether a timeout exceeds a median round trip plus two syncs, as one may queue. */
  private boolean suits(Timeout timeout) {
    return timeout.longest().toNanos() > 2 * (latency.sample(MEDIAN) + sync.sample(MEDIAN));
  }

  private static Distribution faster(Distribution declared, Distribution own) {
    long median = own.sample(MEDIAN);
    return median < declared.sample(MEDIAN)
        ? new Distribution.Constant(Duration.ofNanos(median))
        : declared;
  }

  /** Applies these settings to the network and the disks. */
  void begin(Simulation simulation) {
    simulation.network().addNoise(noise());
    Sampler syncs = sync.sampler();
    for (Machine<?> machine : simulation.cluster().servers()) {
      machine.disk().syncsTake(syncs);
      machine.hasten();
    }
    simulation
        .settings()
        .clients()
        .forEach(client -> simulation.cluster().get(client).disk().syncsTake(syncs));
  }

  private LinkDegradation noise() {
    BurstLoss none = new BurstLoss(Duration.ofSeconds(1), Duration.ofSeconds(1), Share.NONE);
    return new LinkDegradation(
        (from, to) -> true,
        Optional.of(latency),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(none));
  }
}
