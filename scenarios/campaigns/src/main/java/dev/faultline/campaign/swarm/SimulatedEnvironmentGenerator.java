package dev.faultline.campaign.swarm;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.TcpSettings;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.ValueRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws random network, disk and clock settings for a fuzzed scenario. */
public record SimulatedEnvironmentGenerator(FuzzSection fuzz, DefaultFuzzRanges usual) {
  /** The probability of a network that never loses, duplicates or corrupts messages. */
  private static final double RELIABLE_PROBABILITY = 0.3;

  private static final double TCP_PROBABILITY = 0.1;

  /** The ratio of the 99th percentile of latency to its median, under high contention. */
  private static final int LONG_TAIL = 100;

  public NetworkSection network(List<NodeId> nodes, SeededRandom random) {
    return network(nodes, false, random);
  }

  NetworkSection network(List<NodeId> nodes, boolean needsTcp, SeededRandom random) {
    boolean reliable = random.at("faultless").chance(RELIABLE_PROBABILITY);
    Optional<TcpSettings> tcp = tcp(needsTcp, random.at("tcp"));
    return new NetworkSection(
            latency(random.at("latency")),
            share(fuzz.loss(), DefaultFuzzRanges.LOSS, reliable, random.at("loss")),
            share(
                fuzz.duplicate(),
                DefaultFuzzRanges.DUPLICATE,
                reliable || tcp.isPresent(),
                random.at("duplicate")),
            share(fuzz.corrupt(), DefaultFuzzRanges.CORRUPT, reliable, random.at("corrupt")),
            burst(random.at("burst"), !reliable),
            tcp.isEmpty()
                && ValueRangeSampler.draw(
                    fuzz.fifo().orElse(DefaultFuzzRanges.FIFO), random.at("fifo")),
            true,
            links(nodes, random.at("links")))
        .over(tcp);
  }

  /** Declares regions at random distances, for half of the seeds with two racks each. */
  Geography geography(List<String> names, SeededRandom random) {
    List<Domain> regions = new ArrayList<>();
    List<Domain> racks = new ArrayList<>();
    List<Geography.RoundTrip> matrix = new ArrayList<>();
    for (String name : names) {
      for (Domain other : regions) {
        matrix.add(
            new Geography.RoundTrip(
                other.name(), name, usual.drawn(0.002, 0.1, random.at(other.name()).at(name))));
      }
      List<String> parts =
          random.at("racks").chance(0.5) ? List.of(name + "-a", name + "-b") : List.of();
      parts.forEach(rack -> racks.add(new Domain(rack, List.of(), List.of())));
      regions.add(new Domain(name, List.of(), parts));
    }
    return new Geography(
        new Domains(regions, List.of(), racks), matrix, Duration.ZERO, Optional.empty());
  }

  /**
   * Enables TCP if it is needed. Otherwise it does so sometimes, unless {@code fuzz} specifies
   * ordering or duplication.
   */
  private Optional<TcpSettings> tcp(boolean isNeeded, SeededRandom random) {
    boolean isUnwanted = fuzz.fifo().isPresent() || fuzz.duplicate().isPresent();
    if (!isNeeded && (isUnwanted || !random.chance(TCP_PROBABILITY))) {
      return Optional.empty();
    }
    return Optional.of(
        random.at("patient").chance(0.5)
            ? TcpSettings.DEFAULT
            : new TcpSettings(usual.drawn(0.5, 10, random.at("timeout"))));
  }

  private static Share share(
      Optional<ValueRange<Share>> stated,
      ValueRange<Share> usually,
      boolean reliable,
      SeededRandom random) {
    if (stated.isEmpty() && reliable) {
      return Share.NONE;
    }
    return ValueRangeSampler.draw(stated.orElse(usually), random);
  }

  private Distribution latency(SeededRandom random) {
    Duration median = ValueRangeSampler.draw(fuzz.latency().orElseGet(usual::latency), random);
    return usual.highContention() && fuzz.latency().isEmpty()
        ? new Distribution.Lognormal(median, median.multipliedBy(LONG_TAIL))
        : DistributionGenerator.around(median, random.at("shape"));
  }

  private Optional<BurstLoss> burst(SeededRandom random, boolean usually) {
    boolean present =
        fuzz.burst().isPresent()
            ? ValueRangeSampler.draw(fuzz.burst().get(), random)
            : usually && ValueRangeSampler.draw(DefaultFuzzRanges.BURST, random);
    return present ? Optional.of(bursts(random)) : Optional.empty();
  }

  /** Draws bursts of message loss that last from a single message to several timeouts. */
  BurstLoss bursts(SeededRandom random) {
    return new BurstLoss(
        usual.drawn(0.1, 30, random.at("good")),
        usual.drawn(0.01, 3, random.at("bad")),
        new Share(random.at("share").pick(List.of(0.2, 0.5, 0.9, 1.0))));
  }

  /** Draws one-way links that are slower, faster or lossier than the rest. */
  private List<NetworkSection.Link> links(List<NodeId> nodes, SeededRandom random) {
    int count = ValueRangeSampler.draw(fuzz.links().orElse(DefaultFuzzRanges.LINKS), random);
    List<NetworkSection.Link> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      links.add(link(nodes, random.at("link", i)));
    }
    return links;
  }

  private NetworkSection.Link link(List<NodeId> nodes, SeededRandom random) {
    boolean anywhere = random.at("anywhere").chance(0.3);
    boolean lossy = random.at("lossy").chance(0.3);
    return new NetworkSection.Link(
        List.of(random.at("from").pick(nodes)),
        anywhere ? List.of() : List.of(random.at("to").pick(nodes)),
        Optional.of(latency(random.at("latency"))),
        lossy
            ? Optional.of(
                ValueRangeSampler.draw(
                    fuzz.loss().orElse(DefaultFuzzRanges.LOSS), random.at("loss")))
            : Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public DiskSettings disk(SeededRandom random) {
    Duration sync = ValueRangeSampler.draw(fuzz.sync().orElseGet(usual::sync), random.at("sync"));
    return new DiskSettings(
        DistributionGenerator.around(sync, random.at("shape")),
        ValueRangeSampler.draw(fuzz.damage().orElse(DefaultFuzzRanges.DAMAGE), random.at("damage")),
        ValueRangeSampler.draw(fuzz.holes().orElse(DefaultFuzzRanges.HOLES), random.at("holes")),
        true);
  }

  public ClockSettings clocks(SeededRandom random) {
    return new ClockSettings(
        ValueRangeSampler.draw(fuzz.drift().orElse(DefaultFuzzRanges.DRIFT), random.at("drift")),
        ValueRangeSampler.draw(fuzz.offset().orElseGet(usual::offset), random.at("offset")));
  }
}
