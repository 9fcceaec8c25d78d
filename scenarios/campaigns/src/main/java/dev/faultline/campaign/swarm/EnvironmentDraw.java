package dev.faultline.campaign.swarm;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.TcpSettings;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Possible;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws random network, disk and clock settings for a fuzzed scenario. */
final class EnvironmentDraw {
  /** The probability of a network that never loses, duplicates or corrupts messages. */
  private static final double RELIABLE_PROBABILITY = 0.3;

  private static final double TCP_PROBABILITY = 0.1;

  private final FuzzSection fuzz;
  private final DefaultRanges usual;

  EnvironmentDraw(FuzzSection fuzz, DefaultRanges usual) {
    this.fuzz = fuzz;
    this.usual = usual;
  }

  NetworkSection network(List<NodeId> nodes, Luck luck) {
    boolean reliable = luck.at("faultless").chance(RELIABLE_PROBABILITY);
    Optional<TcpSettings> tcp = tcp(luck.at("tcp"));
    return new NetworkSection(
            latency(luck.at("latency")),
            share(fuzz.loss(), DefaultRanges.LOSS, reliable, luck.at("loss")),
            share(
                fuzz.duplicate(),
                DefaultRanges.DUPLICATE,
                reliable || tcp.isPresent(),
                luck.at("duplicate")),
            share(fuzz.corrupt(), DefaultRanges.CORRUPT, reliable, luck.at("corrupt")),
            burst(luck.at("burst"), !reliable),
            tcp.isEmpty()
                && ValueDraw.draw(fuzz.fifo().orElse(DefaultRanges.FIFO), luck.at("fifo")),
            true,
            links(nodes, luck.at("links")))
        .over(tcp);
  }

  /** Sometimes enables TCP, unless {@code fuzz} specifies ordering or duplication. */
  private Optional<TcpSettings> tcp(Luck luck) {
    if (fuzz.fifo().isPresent() || fuzz.duplicate().isPresent() || !luck.chance(TCP_PROBABILITY)) {
      return Optional.empty();
    }
    return Optional.of(
        luck.at("patient").chance(0.5)
            ? TcpSettings.DEFAULT
            : new TcpSettings(usual.drawn(0.5, 10, luck.at("timeout"))));
  }

  private static Share share(
      Optional<Possible<Share>> stated, Possible<Share> usually, boolean reliable, Luck luck) {
    if (stated.isEmpty() && reliable) {
      return Share.NONE;
    }
    return ValueDraw.draw(stated.orElse(usually), luck);
  }

  private Distribution latency(Luck luck) {
    Duration median = ValueDraw.draw(fuzz.latency().orElseGet(usual::latency), luck);
    return DistributionDraw.around(median, luck.at("shape"));
  }

  private Optional<BurstLoss> burst(Luck luck, boolean usually) {
    boolean present =
        fuzz.burst().isPresent()
            ? ValueDraw.draw(fuzz.burst().get(), luck)
            : usually && ValueDraw.draw(DefaultRanges.BURST, luck);
    return present ? Optional.of(bursts(luck)) : Optional.empty();
  }

  /**
   * Draws settings for bursts of message loss, which last from a single message to several protocol
   * timeouts.
   */
  BurstLoss bursts(Luck luck) {
    return new BurstLoss(
        usual.drawn(0.1, 30, luck.at("good")),
        usual.drawn(0.01, 3, luck.at("bad")),
        new Share(luck.at("share").pick(List.of(0.2, 0.5, 0.9, 1.0))));
  }

  /** Draws one-way links that are slower, faster or lossier than the rest. */
  private List<NetworkSection.Link> links(List<NodeId> nodes, Luck luck) {
    int count = ValueDraw.draw(fuzz.links().orElse(DefaultRanges.LINKS), luck);
    List<NetworkSection.Link> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      links.add(link(nodes, luck.at("link", i)));
    }
    return links;
  }

  private NetworkSection.Link link(List<NodeId> nodes, Luck luck) {
    boolean anywhere = luck.at("anywhere").chance(0.3);
    boolean lossy = luck.at("lossy").chance(0.3);
    return new NetworkSection.Link(
        List.of(luck.at("from").pick(nodes)),
        anywhere ? List.of() : List.of(luck.at("to").pick(nodes)),
        Optional.of(latency(luck.at("latency"))),
        lossy
            ? Optional.of(ValueDraw.draw(fuzz.loss().orElse(DefaultRanges.LOSS), luck.at("loss")))
            : Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  DiskSettings disk(Luck luck) {
    Duration sync = ValueDraw.draw(fuzz.sync().orElseGet(usual::sync), luck.at("sync"));
    return new DiskSettings(
        DistributionDraw.around(sync, luck.at("shape")),
        ValueDraw.draw(fuzz.damage().orElse(DefaultRanges.DAMAGE), luck.at("damage")),
        ValueDraw.draw(fuzz.holes().orElse(DefaultRanges.HOLES), luck.at("holes")),
        true);
  }

  ClockSettings clocks(Luck luck) {
    return new ClockSettings(
        ValueDraw.draw(fuzz.drift().orElse(DefaultRanges.DRIFT), luck.at("drift")),
        ValueDraw.draw(fuzz.offset().orElseGet(usual::offset), luck.at("offset")));
  }
}
