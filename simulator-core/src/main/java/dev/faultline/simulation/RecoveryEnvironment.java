package dev.faultline.simulation;

import dev.faultline.network.BurstLoss;
import dev.faultline.network.Noise;
import dev.faultline.node.Machine;
import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.values.Semantics;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/**
 * The network and the disks on which clients probe.
 *
 * @param latency one way; nothing is lost, duplicated or corrupted
 * @param sync how long a disk takes to sync
 */
record RecoveryEnvironment(Distribution latency, Distribution sync) {
  /** Of all 64-bit numbers, which are the quantiles of a distribution, half are below. */
  private static final long MEDIAN = 1L << 63;

  /**
   * What the protocol declares. Timeouts that are too short for that may suit the faster network or
   * disks of the scenario, which then keep their speed: the recovery must not itself be the fault.
   */
  static RecoveryEnvironment of(Simulation simulation, Recovery recovery) {
    RecoveryEnvironment declared = new RecoveryEnvironment(recovery.latency(), recovery.sync());
    RunSettings settings = simulation.settings();
    if (!settings.semantics().isAtLeast(Semantics.V3)
        || simulation.deployment().timeouts().stream().allMatch(declared::suits)) {
      return declared;
    }
    return new RecoveryEnvironment(
        faster(declared.latency, settings.network().link().latency()),
        faster(declared.sync, settings.disk().sync()));
  }

  /**
   * Is there usually time for a round trip and a sync, which may wait for one that is under way?
   */
  private boolean suits(Timeout timeout) {
    return timeout.longest().toNanos() > 2 * (latency.sample(MEDIAN) + sync.sample(MEDIAN));
  }

  private static Distribution faster(Distribution declared, Distribution own) {
    long median = own.sample(MEDIAN);
    return median < declared.sample(MEDIAN)
        ? new Distribution.Constant(Duration.ofNanos(median))
        : declared;
  }

  /** From now on. */
  void begin(Simulation simulation) {
    simulation.network().addNoise(noise());
    Sampler syncs = sync.sampler();
    for (Machine<?> machine : simulation.cluster().servers()) {
      machine.disk().syncsTake(syncs);
      machine.hasten();
    }
  }

  private Noise noise() {
    BurstLoss none = new BurstLoss(Duration.ofSeconds(1), Duration.ofSeconds(1), Share.NONE);
    return new Noise(
        (from, to) -> true,
        Optional.of(latency),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(none));
  }
}
