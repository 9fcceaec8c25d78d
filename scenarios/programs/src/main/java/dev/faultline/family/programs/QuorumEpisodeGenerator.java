package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.trace.CallSite.Point;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Draws two quorums in a row that have only one server in common: a minority is away, and then the
 * other servers are. Whatever that server forgets in between is lost, where otherwise another
 * replica would have it.
 */
record QuorumEpisodeGenerator(FaultPlan plan) {

  void quorumChange(FaultPeriod period, SeededRandom random) {
    boolean isFrequent = random.at("frequent").chance(0.8);
    Optional<Site> site =
        plan.sites()
            .next(each ->
                plan.isCrashPoint(each) && !each.isRecovery() && each.isFrequent() == isFrequent);
    NodeId common = random.at("server").pick(site.map(plan::stoppable).orElseGet(plan::replicas));
    List<NodeId> others =
        FaultPlan.shuffled(plan.replicas(), random).stream()
            .filter(server -> !server.equals(common))
            .toList();
    List<NodeId> first = others.subList(0, others.size() / 2);
    List<NodeId> second = others.subList(first.size(), others.size());

    double from = 0.15 * random.at("at").uniform();
    double length = random.at("for").logUniform(0.05, 0.3);
    double change = from + length;
    // A rare call, such as that for a vote, may come at any time of the first outage.
    double window =
        isFrequent ? period.shareOf(plan.atSites().gap().multipliedBy(10), length) : length;
    if (!first.isEmpty()) {
      takeOut(first, period.part(from, length), random.at("first"));
    }
    double until = Math.min(1, change + window + 0.2 + 0.3 * random.at("until").uniform());
    takeOut(second, period.part(change, until - change), random.at("second"));
    if (!plan.isLimited() && plan.allows(FaultKind.CRASH) && random.at("crashes").chance(0.85)) {
      crash(common, site, period.part(change - window, window), random.at("crash"));
    }
  }

  private void takeOut(List<NodeId> servers, FaultPeriod period, SeededRandom random) {
    Target target = new Target.Named(servers);
    Effect effect =
        plan.restartEffect(target, random)
            .filter(any -> !plan.isLimited() && random.at("restarts").chance(0.3))
            .orElseGet(() -> new Effect.Partition(new Cut.Split(target)));
    plan.add(period.once(plan.id(effect.kind().word()), 0, 1, effect), random);
  }

  /** The server stays down until after the window, so that the first quorum cannot repair it. */
  private void crash(NodeId server, Optional<Site> site, FaultPeriod window, SeededRandom random) {
    Target target = new Target.Named(List.of(server));
    Effect crash = new Effect.Crash(target, false);
    if (site.isPresent() && random.at("atSite").chance(0.6)) {
      Point when = random.at("after").chance(0.6) ? Point.AFTER : Point.BEFORE;
      Location location = new Location(site.get(), Optional.of(server));
      plan.add(
          plan.atSites()
              .atFirstCall(plan.id("crash"), location, when, crash, window, window.length()),
          random);
      return;
    }
    if (plan.allows(FaultKind.DISK) && random.at("disk").chance(0.4)) {
      Effect error =
          random.at("full").chance(0.4)
              ? new Effect.FullDisk(target)
              : new Effect.FailSyncs(target);
      plan.add(window.once(plan.id("disk"), 0, 1, error), random);
    }
    plan.add(window.once(plan.id("crash"), 1, 0.2, crash), random);
  }
}
