package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/** Draws outages that last long enough for other servers to take over. */
record OutageEpisodeGenerator(FaultPlan plan) {

  /** The fact that the pattern {@code leader} reports. */
  private static final String BECAME_LEADER = "BecameLeader";

  void outage(FaultPeriod period, SeededRandom random) {
    outage(
        random.at("atSite").chance(0.35) ? plan.sites().next(Site::isFrequent) : Optional.empty(),
        period,
        random);
  }

  /** Draws an outage that begins at a site, or else at a time. */
  void outage(Optional<Site> site, FaultPeriod period, SeededRandom random) {
    double length = 0.2 + 0.55 * random.at("for").uniform();
    double from = random.at("at").uniform() * (0.9 - length);

    Effect effect =
        plan.outageEffect(
            site.isPresent() ? new Target.Reporter() : plan.outageTarget(random), random);
    String id = plan.id(effect.kind().word());
    Fault first =
        site.isPresent()
            ? plan.atSites()
                .once(
                    id,
                    new Location(site.get(), plan.server(site.get(), random)),
                    effect,
                    length,
                    period,
                    random)
            : period.once(id, from, length, effect);
    if (plan.add(first, random) && !plan.isLimited() && random.at("second").chance(0.4)) {
      // The successor is hit while the first server is away, or just when it comes back.
      SeededRandom own = random.at("successor");
      double start = from + length * (0.5 + 0.55 * own.at("at").uniform());
      Target target = plan.outageTarget(own);
      Effect second =
          plan.restartEffect(target, own)
              .filter(any -> own.at("restarts").chance(0.6))
              .orElseGet(() -> plan.outageEffect(target, own));
      plan.add(
          period.once(
              plan.id(second.kind().word()),
              start,
              (1 - start) * own.at("for").logUniform(0.05, 1),
              second),
          own);
    }
  }

  boolean canChangeLeaders() {
    return plan.allows(FaultKind.PARTITION) && plan.replicas().size() > 1;
  }

  /** Draws a series of outages, after which the servers have logs that end in different terms. */
  void leaderChanges(FaultPeriod period, SeededRandom random) {
    int count = random.at("count").between(3, 6);
    double step = random.at("every").logUniform(0.3, 1) / (count + 1);
    double from = random.at("from").uniform() * (1 - step * (count + 1));
    // Where outages overlap, a server comes back to a cluster that has no quorum without it.
    double longest = plan.isLimited() || random.at("isApart").chance(0.5) ? 0.9 : 1.8;
    Effect effect = repeatedOutageEffect(random);
    FaultRule.Schedule schedule =
        new FaultRule.Every(
            period.share(step),
            period.at(from),
            Optional.of(period.at(from).plus(period.share(step).multipliedBy(count))));
    DurationRange duration =
        new DurationRange(period.share(step * 0.4), period.share(step * longest));
    if (plan.add(
            new Fault.Repeated(
                new FaultRule(
                    plan.id(effect.kind().word()), schedule, Optional.of(duration), effect)),
            random)
        && plan.general().hasLeaders()
        && !plan.isLimited()
        && random.at("newLeaders").chance(0.6)) {
      isolateNewLeaders(period.part(from, step * count), period.share(step), random.at("new"));
    }
  }

  private Effect repeatedOutageEffect(SeededRandom random) {
    Target any = new Target.RandomNodes(1);
    Target target =
        plan.general().hasLeaders() && random.at("leader").chance(0.8) ? new Target.Leader() : any;
    if (plan.replicas().size() > 2 && random.at("splits").chance(0.3)) {
      // Two candidates compete for the vote of a bridge.
      return new Effect.Partition(
          random.at("bridge").chance(0.6)
              ? new Cut.Bridge(any)
              : new Cut.Split(new Target.Minority()));
    }
    return plan.isLimited() || random.at("isolates").chance(0.5)
        ? new Effect.Partition(new Cut.Isolate(target))
        : plan.outageEffect(target, random);
  }

  /** Cuts a leader off before it has replicated its first entries, or just afterwards. */
  private void isolateNewLeaders(FaultPeriod period, Duration longest, SeededRandom random) {
    DurationRange after =
        new DurationRange(
            Duration.ZERO, random.at("after").multipleOf(plan.atSites().delivery(), 0.5, 50));
    FaultRule.Schedule schedule =
        new FaultRule.Each(
            new FaultRule.EventOccurred(new FactTrigger(BECAME_LEADER), Optional.empty(), after),
            new Share(0.7),
            Duration.ZERO,
            period.from(),
            Optional.of(period.at(1)));
    Effect effect = new Effect.Partition(new Cut.Isolate(new Target.Reporter()));
    DurationRange duration = new DurationRange(longest.dividedBy(4), longest);
    plan.add(
        new Fault.Repeated(
            new FaultRule(plan.id(effect.kind().word()), schedule, Optional.of(duration), effect)),
        random);
  }
}
