package dev.faultline.campaign.swarm;

import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.network.Geography;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Clamps drawn values to the system's assumptions about messages, pauses and wall clocks. Without
 * such assumptions, it changes nothing.
 *
 * <p>Delays that would add up come from one source: with a latency bound only the network delays
 * messages, and with a pause bound only one fault pauses servers.
 */
final class AssumptionClamp {
  /** A sync may take the pause bound divided by this, because one sync may wait for another. */
  private static final int SYNCS_PER_PAUSE = 8;

  /** The median among the unsigned 64-bit quantiles of a distribution. */
  private static final long MEDIAN_QUANTILE = Long.MIN_VALUE;

  private final Budgets budgets;
  private final TimingAssumption timingBounds;

  AssumptionClamp(Budgets budgets) {
    this.budgets = budgets;
    this.timingBounds = budgets.timing();
  }

  /** Removes the service time under a pause bound, because queueing delay is unbounded. */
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
   * @param slowest whether latencies may reach the bound that the system tolerates
   */
  NetworkSection network(NetworkSection drawn, boolean slowest) {
    return timingBounds
        .delay()
        .map(most -> withBoundedLatency(drawn, slowest ? upTo(most) : drawn.latency(), most))
        .orElse(drawn);
  }

  /** Bounds the latency. Placement stays, but distances and bandwidth limits are removed. */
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
    return upTo(min(most, ValueDraw.duration(2.0 * drawn.sample(MEDIAN_QUANTILE))));
  }

  private static Distribution upTo(Duration most) {
    return new Distribution.Uniform(new DurationRange(Duration.ZERO, most));
  }

  /** Keeps the faults that the system tolerates, and one pause fault shortened to its bound. */
  List<Fault> faults(List<Fault> drawn) {
    List<Fault> tolerated = new ArrayList<>();
    boolean pauses = false;
    for (Fault fault : drawn) {
      if (budgets.bears(fault.effect())) {
        tolerated.add(fault);
      } else if (fault.effect() instanceof Effect.Pause && !pauses) {
        tolerated.add(shortened(fault, budgets.timing(fault.effect()).pause().orElseThrow()));
        pauses = true;
      }
    }
    return tolerated;
  }

  /** Shortens a pause fault, leaving part of the pause bound for syncs. */
  private static Fault shortened(Fault fault, Duration longest) {
    if (!(fault instanceof Fault.Repeated(FaultRule rule))) {
      throw new IllegalArgumentException("pauses are drawn as rules, got " + fault);
    }
    Duration most = longest.dividedBy(SYNCS_PER_PAUSE).multipliedBy(SYNCS_PER_PAUSE - 2);
    Duration apart = rule.schedule() instanceof Every every ? every.period().dividedBy(2) : most;
    Duration limit = Collections.min(List.of(most, apart));
    return new Fault.Repeated(
        new FaultRule(
            rule.id(),
            rule.schedule(),
            rule.lasts()
                .map(drawn -> new DurationRange(min(drawn.min(), limit), min(drawn.max(), limit))),
            rule.effect()));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
