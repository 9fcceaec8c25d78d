package dev.faultline.family.programs;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** Draws faults that make a client repeat a request which a server executes, or has executed. */
record RetryEpisodeGenerator(FaultPlan plan) {
  /** A usual timeout of a driver or pool, which the scenario does not show. */
  private static final Duration DRIVER_TIMEOUT = Duration.ofSeconds(5);

  void resets(FaultPeriod period, SeededRandom random) {
    plan.add(plan.general().resets(plan.id("reset"), period, random), random);
  }

  /** A client that times out cannot yet see its commit, which still takes effect. */
  void slowCommits(FaultPeriod period, SeededRandom random) {
    Target server = new Target.Named(List.of(random.at("server").pick(plan.realServers())));
    double sync = period.shareOf(random.at("sync").multipleOf(DRIVER_TIMEOUT, 0.3, 2), 0.7);
    double length = random.at("for").logUniform(0.03, 0.3);
    double from = random.at("at").uniform() * (1 - sync - length);
    plan.add(
        period.once(plan.id("disk"), from, length, new SlowSyncs(server, period.share(sync))),
        random);
  }

  /**
   * Holds back the responses to one client, or its requests, while the others go on. The duplicate
   * then arrives after later writes, a snapshot, a restart or a failover.
   */
  void lateRetry(FaultPeriod period, SeededRandom random) {
    List<NodeId> client = List.of(random.at("client").pick(plan.scene().clients()));
    List<NodeId> servers = plan.scene().servers();
    Effect clog =
        random.at("requests").chance(0.3)
            ? new Effect.Clog(
                LinkEnd.of(client), LinkEnd.of(List.of(random.at("server").pick(servers))))
            : new Effect.Clog(LinkEnd.of(servers), LinkEnd.of(client));
    double length =
        period.shareOf(random.at("for").multipleOf(plan.times().timeout(), 0.15, 1.3), 0.5);
    double from = random.at("at").uniform() * (0.7 - length);
    if (plan.add(period.once(plan.id("clog"), from, length, clog), random)
        && random.at("restarts").chance(0.7)) {
      SeededRandom own = random.at("restart");
      Target target =
          !plan.isLimited() && own.at("all").chance(0.3)
              ? new Target.All()
              : plan.outageTarget(own);
      double start = from + length * (0.4 + 0.6 * own.at("at").uniform());
      double down = own.at("for").logUniform(0.005, 0.3);
      plan.restartEffect(target, own)
          .ifPresent(effect ->
              plan.add(period.once(plan.id(effect.kind().word()), start, down, effect), own));
    }
  }
}
