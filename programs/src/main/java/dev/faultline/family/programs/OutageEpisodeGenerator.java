package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import java.util.Optional;

/** Draws outages that last long enough for other servers to take over. */
record OutageEpisodeGenerator(FaultPlan plan) {

  void outage(FaultPeriod period, SeededRandom random) {
    double length = 0.2 + 0.55 * random.at("for").uniform();
    double from = random.at("at").uniform() * (0.9 - length);
    Optional<Site> site =
        random.at("atSite").chance(0.35) ? plan.sites().next(Site::isFrequent) : Optional.empty();
    Effect effect =
        plan.outageEffect(
            site.isPresent() ? new Target.Reporter() : plan.outageTarget(random), random);
    String id = plan.id(effect.kind());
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
              plan.id(second.kind()),
              start,
              (1 - start) * own.at("for").logUniform(0.05, 1),
              second),
          own);
    }
  }
}
