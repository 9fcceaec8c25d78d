package dev.faultline.protocols.counter.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.counter.CounterConfig.Kind;
import dev.faultline.protocols.counter.CounterRules;
import dev.faultline.protocols.counter.CountersService;
import dev.faultline.protocols.counter.flawed.CounterFlaw;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code counter}: single-server, replicated and gossip-based counters. */
@BuiltInProtocol(CounterProtocol.NAME)
public final class CounterProtocol extends DeclaredProtocol<CounterConfig>
    implements Protocol<CounterConfig> {
  static final String NAME = "counter";

  public CounterProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Locked, replicated and convergent counters: on one server, on a replicated log, or as G-counters and PN-counters that converge by gossip (Shapiro and others, 2011).")
            .services(CountersService.NAME)
            .flaws(CounterFlaw.values(), CounterFlaw::flaw, CounterFlaw::rules));
  }

  @Override
  public CounterConfig defaults() {
    return CounterConfig.DEFAULT;
  }

  @Override
  public CounterConfig defaults(Duration roundTrip) {
    return CounterConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(CounterConfig config, RunSettings run) {
    Kind kind = config.kind();
    String gossip = "kind: g-counter or pn-counter";
    return Stream.of(
            unless(
                kind == Kind.REPLICATED,
                "kind: replicated",
                "log",
                "electionTimeout",
                "snapshotEvery"),
            unless(kind != Kind.REPLICATED, "a kind other than replicated", "compactEvery"),
            unless(kind.gossips(), gossip, "round", "fanOut", "detector"),
            unless(
                kind.gossips() && config.detector() == GossipSettings.Detector.PHI,
                kind.gossips() ? "detector: phi" : gossip + ", and detector: phi",
                "phi"),
            unless(CounterFlaw.N20.isAbout(kind), "kind: single or replicated", "N20"),
            unless(CounterFlaw.N21.isAbout(kind), "kind: single", "N21"),
            unless(CounterFlaw.N22.isAbout(kind), gossip, "N22"))
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public void check(CounterConfig config) {
    config.logSettings().check();
    config.gossip();
    SharedSettings.checkCompactEvery(config.compactEvery());
  }

  @Override
  public void checkUpgrade(CounterConfig config, CounterConfig upgraded) {
    if (config.kind() != upgraded.kind()
        || config.log() != upgraded.log()
        || config.detector() != upgraded.detector()) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'kind', 'log' or 'detector', because old and new servers would be incompatible");
    }
    if (config.kind() == Kind.REPLICATED) {
      config.logSettings().checkUpgrade(upgraded.logSettings());
    }
  }

  @Override
  public Deployment<?> deploy(CounterConfig config, List<NodeId> nodes, Optional<String> flaw) {
    requireServers(config, nodes.size());
    return CounterDeploymentFactory.of(config, nodes, rules(flaw, CounterRules::new));
  }

  private static void requireServers(CounterConfig config, int servers) {
    if (config.kind() == Kind.SINGLE && servers != 1) {
      throw new IllegalArgumentException(
          "kind: a single counter must have one server, got " + servers + "; write nodes: 1");
    }
    if (config.kind().gossips() && servers < 2) {
      throw new IllegalArgumentException(
          "kind: a gossip-based counter needs at least two servers, got "
              + servers
              + "; for one server, use kind: single");
    }
    if (config.kind().gossips() && servers > config.detector().mostMembers()) {
      throw new IllegalArgumentException(
          "kind: at most "
              + config.detector().mostMembers()
              + " servers can gossip with the detector "
              + config.detector().name().toLowerCase(Locale.ROOT)
              + ", got "
              + servers);
    }
  }
}
