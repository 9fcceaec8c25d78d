package dev.faultline.campaign.swarm;

import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.network.Geography;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Limits randomly drawn settings and faults to what the system assumes about message delays, pauses
 * and wall clocks. Without such assumptions, it changes nothing.
 *
 * <p>Each kind of delay gets a single source, so that delays cannot add up beyond a bound. If
 * latency is bounded, only the network delays messages. If pauses are bounded, only one fault
 * pauses servers.
 */
final class TimingAssumptionLimiter {
  /** This many disk syncs fit into the tolerated pause, as one may have to wait for another. */
  private static final int SYNCS_PER_PAUSE = 8;

  private final Budgets budgets;
  private final TimingAssumption timingBounds;

  TimingAssumptionLimiter(Budgets budgets) {
    this.budgets = budgets;
    this.timingBounds = budgets.timing();
  }

  /** Removes the service time if pauses must be bounded, because queueing delay has no bound. */
  SystemSection system(SystemSection drawn) {
    return timingBounds.pause().isPresent() ? drawn.withServiceTime(Optional.empty()) : drawn;
  }

  DiskSettings disk(DiskSettings drawn) {
    return timingBounds
        .pause()
        .map(most ->
            new DiskSettings(
                within(drawn.sync(), most.dividedBy(SYNCS_PER_PAUSE)),
                drawn.damage(),
                drawn.holes(),
                drawn.checksums()))
        .orElse(drawn);
  }

  /**
   * Limits a drawn network to the longest message delay that the system tolerates, if it has such a
   * bound.
   *
   * @param slowest whether to replace the drawn latency with one that is uniform up to that bound
   */
  NetworkSection network(NetworkSection drawn, boolean slowest) {
    return timingBounds
        .delay()
        .map(most -> withBoundedLatency(drawn, slowest ? upTo(most) : drawn.latency(), most))
        .orElse(drawn);
  }

  /**
   * Returns the network with all latencies limited to {@code most}. Nodes stay in their regions,
   * zones and racks, but the delays between those and the bandwidth limits are removed.
   */
  private static NetworkSection withBoundedLatency(
      NetworkSection drawn, Distribution latency, Duration most) {
    return new NetworkSection(
            within(latency, most),
            Share.NONE,
            drawn.duplicate(),
            Share.NONE,
            Optional.empty(),
            drawn.fifo(),
            drawn.checksums(),
            drawn.links().stream().map(link -> withBoundedLatency(link, most)).toList())
        .with(Geography.of(drawn.geography().domains()), Optional.empty());
  }

  private static NetworkSection.Link withBoundedLatency(NetworkSection.Link drawn, Duration most) {
    return new NetworkSection.Link(
        drawn.from(),
        drawn.to(),
        drawn.latency().map(latency -> within(latency, most)),
        Optional.empty(),
        drawn.duplicate(),
        Optional.empty(),
        Optional.empty(),
        drawn.fifo());
  }

  /** Replaces a distribution that can exceed the bound with a uniform one of similar median. */
  private static Distribution within(Distribution drawn, Duration most) {
    if (drawn.longest().compareTo(most) <= 0) {
      return drawn;
    }
    return upTo(
        min(most, ValueRangeSampler.duration(2.0 * drawn.sample(RandomValues.atQuantile(0.5)))));
  }

  private static Distribution upTo(Duration most) {
    return new Distribution.Uniform(new DurationRange(Duration.ZERO, most));
  }

  /**
   * Keeps the drawn faults that the system tolerates. Of the pause faults that it does not
   * tolerate, the first is kept, shortened to the tolerated length.
   */
  List<Fault> faults(List<Fault> drawn) {
    List<Fault> tolerated = new ArrayList<>();
    boolean pauses = false;
    for (Fault fault : drawn) {
      if (budgets.alwaysTolerates(fault.effect())) {
        tolerated.add(fault);
      } else if (fault.effect() instanceof Effect.Pause && !pauses) {
        tolerated.add(shortened(fault, budgets.timing(fault.effect()).pause().orElseThrow()));
        pauses = true;
      }
    }
    return tolerated;
  }

  /** Shortens a recurring pause to less than the tolerated one, leaving time for disk syncs. */
  private static Fault shortened(Fault fault, Duration longest) {
    if (!(fault instanceof Fault.Repeated(FaultRule rule))) {
      throw new IllegalArgumentException(
          "expected generated pauses to be fault rules, got " + fault);
    }
    Duration most = longest.dividedBy(SYNCS_PER_PAUSE).multipliedBy(SYNCS_PER_PAUSE - 2);
    Duration apart = rule.schedule() instanceof Every every ? every.period().dividedBy(2) : most;
    Duration limit = min(most, apart);
    return new Fault.Repeated(
        new FaultRule(
            rule.id(),
            rule.schedule(),
            rule.duration()
                .map(drawn -> new DurationRange(min(drawn.min(), limit), min(drawn.max(), limit))),
            rule.effect()));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
