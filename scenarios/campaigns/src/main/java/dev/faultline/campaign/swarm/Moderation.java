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
 * Keeps what is drawn within what the system relies on as to messages, pauses and wall clocks.
 * Where it relies on nothing, all stays as it was drawn.
 *
 * <p>What adds up is drawn from one source: where messages have to be prompt, the network alone
 * delays them, and where pauses have to be short, there is one fault that pauses.
 */
final class Moderation {
  /** Of the longest pause, a sync gets so little: one may wait for another. */
  private static final int SYNCS = 8;

  /** Of all 64-bit numbers, which are the quantiles of a distribution, half are below. */
  private static final long HALF = Long.MIN_VALUE;

  private final Budgets budgets;
  private final TimingAssumption anywhere;

  Moderation(Budgets budgets) {
    this.budgets = budgets;
    this.anywhere = budgets.timing();
  }

  /** Messages wait for busy servers, nobody knows for how long. */
  SystemSection system(SystemSection drawn) {
    return anywhere.pause().isPresent() ? drawn.withServiceTime(Optional.empty()) : drawn;
  }

  DiskSettings disk(DiskSettings drawn) {
    return anywhere
        .pause()
        .map(most ->
            new DiskSettings(
                within(drawn.sync(), most.dividedBy(SYNCS)),
                drawn.damage(),
                drawn.holes(),
                drawn.checksums()))
        .orElse(drawn);
  }

  /**
   * @param slowest may messages take as long as the system bears?
   */
  NetworkSection network(NetworkSection drawn, boolean slowest) {
    return anywhere
        .delay()
        .map(most -> prompt(drawn, slowest ? upTo(most) : drawn.latency(), most))
        .orElse(drawn);
  }

  /** Nodes keep their places; distances and queues would add to the latency. */
  private static NetworkSection prompt(NetworkSection drawn, Distribution latency, Duration most) {
    return new NetworkSection(
            within(latency, most),
            Share.NONE,
            drawn.duplicate(),
            Share.NONE,
            Optional.empty(),
            drawn.fifo(),
            drawn.checksums(),
            drawn.links().stream().map(link -> prompt(link, most)).toList())
        .with(Geography.of(drawn.geography().domains()), Optional.empty());
  }

  private static NetworkSection.Link prompt(NetworkSection.Link drawn, Duration most) {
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

  /** What can take longer is spread evenly instead, around the same median if that is possible. */
  private static Distribution within(Distribution drawn, Duration most) {
    if (drawn.longest().compareTo(most) <= 0) {
      return drawn;
    }
    return upTo(min(most, Spread.duration(2.0 * drawn.sample(HALF))));
  }

  private static Distribution upTo(Duration most) {
    return new Distribution.Uniform(new DurationRange(Duration.ZERO, most));
  }

  /** The faults that the system bears, and one that pauses as long as it bears that. */
  List<Fault> faults(List<Fault> drawn) {
    List<Fault> borne = new ArrayList<>();
    boolean pauses = false;
    for (Fault fault : drawn) {
      if (budgets.bears(fault.effect())) {
        borne.add(fault);
      } else if (fault.effect() instanceof Effect.Pause && !pauses) {
        borne.add(shortened(fault, budgets.timing(fault.effect()).pause().orElseThrow()));
        pauses = true;
      }
    }
    return borne;
  }

  /** Syncs take their part of the longest pause too. */
  private static Fault shortened(Fault fault, Duration longest) {
    if (!(fault instanceof Fault.Repeated(FaultRule rule))) {
      throw new IllegalArgumentException("pauses are drawn as rules, got " + fault);
    }
    Duration most = longest.dividedBy(SYNCS).multipliedBy(SYNCS - 2);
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
