package dev.faultline.family.programs;

import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Derives the workload of one seed from the written one. It has no other kinds of operation,
 * because only the user knows which the adapter supports.
 *
 * @param durationFactor how many times as long as usual the run lasts
 * @param seeksRaces whether messages and syncs are fast enough to overtake a preempted thread
 * @param needsOneKey whether a fault may break only the key that is used first. The probes after
 *     the faults use only one key, and would miss that
 */
record ProgramWorkloadGenerator(
    WorkloadSettings written,
    int durationFactor,
    boolean seeksRaces,
    boolean needsOneKey,
    SeededRandom random) {

  /** A heavy load fills logs and buffers, and so reaches their rolls and snapshots. */
  private static final int HEAVY_LOAD_FACTOR = 5;

  static final double MAX_RATE = 40;

  // Each open operation of each client needs a process.
  private static final int MAX_CLIENTS = 3;
  private static final int MAX_OPEN = 2;

  /** Leaves clients and servers idle, so that no next request refreshes what is stale. */
  private static final double LOW_RATE = 5;

  private static final Duration BURST_LENGTH = Duration.ofNanos(50_000);

  /** Round numbers, so that bursts also meet periodic tasks. */
  private static final List<Integer> BURST_PERIODS_MILLIS = List.of(100, 250, 500);

  /** The part of its share that an operation keeps in a mix that favours another. */
  private static final BigDecimal KEPT_SHARE = new BigDecimal("0.4");

  WorkloadSettings draw() {
    // With few keys, a lost or stale value is likely to be read.
    int keys =
        Math.min(written.keys().count(), random.at("keys").pick(List.of(1, 4, Integer.MAX_VALUE)));
    return new WorkloadSettings(
        written.service(),
        Math.min(written.clients(), MAX_CLIENTS),
        Optional.of(new Rate(ValueRangeSampler.rounded(rate()))),
        new WorkloadSettings.Keys(needsOneKey ? 1 : keys, written.keys().distribution()),
        mix(),
        written.timeout(),
        new Capacity(Math.min(written.open().most(), MAX_OPEN)),
        arrivals(),
        Optional.empty(),
        written.work());
  }

  private double rate() {
    double usual = Math.min(MAX_RATE, written.rate().map(Rate::perSecond).orElse(MAX_RATE));
    if (durationFactor > 1) {
      return usual / durationFactor;
    }
    if (!seeksRaces && random.at("isHeavy").chance(0.13)) {
      return usual * random.at("heavyLoad").logUniform(2, HEAVY_LOAD_FACTOR);
    }
    if (!seeksRaces && random.at("isLight").chance(0.12)) {
      return Math.min(usual, LOW_RATE);
    }
    return usual * random.at("rate").logUniform(0.4, 1);
  }

  /** At these rates, operations overlap and form batches only if they arrive in bursts. */
  private Optional<Arrivals> arrivals() {
    int period =
        seeksRaces
            ? BURST_PERIODS_MILLIS.getLast()
            : random.at("burstPeriod").pick(BURST_PERIODS_MILLIS);
    return seeksRaces || random.at("hasBursts").chance(0.35)
        ? Optional.of(
            new Arrivals.Bursts(BURST_LENGTH, Duration.ofMillis(period).minus(BURST_LENGTH)))
        : Optional.empty();
  }

  private Map<String, Share> mix() {
    Map<String, BigDecimal> shares = new TreeMap<>();
    written.mix().forEach((name, share) -> shares.put(name, BigDecimal.valueOf(share.value())));
    shares.values().removeIf(share -> share.signum() == 0);
    if (shares.size() < 2) {
      return written.mix();
    }
    // A put hides an earlier write that was lost or applied twice, and an append does not.
    if (written.service().equals("kv")
        && shares.containsKey("append")
        && random.at("onlyAppends").chance(0.35)) {
      Optional.ofNullable(shares.remove("put"))
          .ifPresent(puts -> shares.merge("append", puts, BigDecimal::add));
    }
    if (random.at("isSkewed").chance(0.3)) {
      shares.replaceAll((name, share) -> share.multiply(KEPT_SHARE));
      shares.merge(
          random.at("favoured").pick(List.copyOf(shares.keySet())),
          BigDecimal.ONE.subtract(KEPT_SHARE),
          BigDecimal::add);
    }
    Map<String, Share> mix = new TreeMap<>();
    shares.forEach((name, share) -> mix.put(name, new Share(Math.min(1, share.doubleValue()))));
    return mix;
  }
}
