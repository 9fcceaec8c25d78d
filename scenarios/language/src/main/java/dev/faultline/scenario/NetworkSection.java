package dev.faultline.scenario;

import dev.faultline.network.Bandwidth;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.MessageDelay;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.TcpSettings;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RequiredSimulatorFeatures;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.WithoutKey;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The {@code network} section: the links between all nodes, including clients.
 *
 * @param statesDatagrams whether it has {@code tcp: false}, where that is not the system's default
 */
public record NetworkSection(
    @About("The one-way message latency.") Distribution latency,
    @About("Share of messages lost.") Share loss,
    @About("Share of messages delivered twice.") Share duplicate,
    @About("Share of messages corrupted in transit.") Share corrupt,
    @About("Burst loss, in addition to loss.") Optional<BurstLoss> burst,
    @About("Whether links preserve order and drop in-flight messages when either end crashes.")
        boolean fifo,
    @About(
            "Whether corrupted messages are detected and dropped; if false, they are delivered. The protocol link checks its own frames.")
        boolean checksums,
    @About("Per-link overrides; the first matching entry applies.") List<Link> links,
    @About("The bandwidth of each link in each direction; applies to transfers and sized messages.")
        Optional<Bandwidth> bandwidth,
    @About("Regions, each with its nodes or zones; other nodes are spread evenly.")
        List<Domain> regions,
    @About("Zones, each with its nodes or racks; other nodes are spread evenly.")
        List<Domain> zones,
    @About("Racks, each with its nodes; other servers are spread evenly.") List<Domain> racks,
    @About("Round-trip times between regions, added to latency: a CSV file, azure, or a mapping.")
        List<Geography.RoundTrip> matrix,
    @About("The round-trip time between two zones of a region, added to latency.")
        Optional<Duration> zoneRoundTrip,
    @About("The bandwidth shared by all links from one region to another.")
        Optional<Bandwidth> regionBandwidth,
    @About("The bandwidth between a rack and everything outside it, in each direction.")
        Optional<Bandwidth> rackBandwidth,
    @About("The bandwidth shared by all links of a node, in each direction.")
        Optional<Bandwidth> nodeBandwidth,
    @About(
            "Models links as TCP connections: ordered and lossless until they break; packet loss appears as delay. If omitted, balancer retransmits each lost message by itself.")
        Optional<TcpSettings> tcp,
    @About(
            "Delays for some types of messages, added to latency; they also apply to a node's messages to itself.")
        List<MessageDelay> delays,
    @WithoutKey boolean statesDatagrams) {
  /** The default network: a latency of one millisecond, and no loss, duplication or corruption. */
  public static final NetworkSection CALM = calm(Duration.ofMillis(1));

  public static NetworkSection calm(Duration latency) {
    return new NetworkSection(
        new Distribution.Constant(latency),
        Share.NONE,
        Share.NONE,
        Share.NONE,
        Optional.empty(),
        false,
        true,
        List.of());
  }

  public NetworkSection {
    links = List.copyOf(links);
    regions = List.copyOf(regions);
    zones = List.copyOf(zones);
    racks = List.copyOf(racks);
    matrix = List.copyOf(matrix);
    delays = List.copyOf(delays);
    statesDatagrams &= tcp.isEmpty();
    requireOneDelayPerType(delays);
    zoneRoundTrip.ifPresent(time -> Require.withinADay("zoneRoundTrip", time));
    Domains nested = domains(regions, zones, racks);
    requireLevel(nested, Domain.Extent.REGION, "matrix", !matrix.isEmpty());
    requireLevel(nested, Domain.Extent.REGION, "regionBandwidth", regionBandwidth.isPresent());
    requireLevel(nested, Domain.Extent.ZONE, "zoneRoundTrip", zoneRoundTrip.isPresent());
    requireLevel(nested, Domain.Extent.RACK, "rackBandwidth", rackBandwidth.isPresent());
  }

  /** Returns a copy with these TCP settings, or without TCP. */
  public NetworkSection over(Optional<TcpSettings> connections) {
    return over(connections, statesDatagrams);
  }

  private NetworkSection over(Optional<TcpSettings> connections, boolean datagrams) {
    return new NetworkSection(
        latency,
        loss,
        duplicate,
        corrupt,
        burst,
        fifo,
        checksums,
        links,
        bandwidth,
        regions,
        zones,
        racks,
        matrix,
        zoneRoundTrip,
        regionBandwidth,
        rackBandwidth,
        nodeBandwidth,
        connections,
        delays,
        datagrams);
  }

  /** Creates a network with one location and unlimited bandwidth. */
  public NetworkSection(
      Distribution latency,
      Share loss,
      Share duplicate,
      Share corrupt,
      Optional<BurstLoss> burst,
      boolean fifo,
      boolean checksums,
      List<Link> links) {
    this(
        latency,
        loss,
        duplicate,
        corrupt,
        burst,
        fifo,
        checksums,
        links,
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        /* statesDatagrams= */ false);
  }

  private static Domains domains(List<Domain> regions, List<Domain> zones, List<Domain> racks) {
    return regions.isEmpty() && zones.isEmpty() && racks.isEmpty()
        ? Domains.NONE
        : new Domains(regions, zones, racks);
  }

  private static void requireOneDelayPerType(List<MessageDelay> delays) {
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < delays.size(); i++) {
      for (String type : delays.get(i).messages()) {
        if (!seen.add(type)) {
          throw new IllegalArgumentException(
              "delays[" + i + "].messages: " + type + " already has a delay in an earlier entry");
        }
      }
    }
  }

  private static void requireLevel(
      Domains domains, Domain.Extent extent, String key, boolean given) {
    if (given && domains.of(extent).isEmpty()) {
      throw new IllegalArgumentException(key + ": the network has no " + extent.plural());
    }
  }

  /** Returns the regions, zones and racks, with the latency and bandwidth between them. */
  public Geography geography() {
    return new Geography(
        domains(regions, zones, racks),
        matrix,
        zoneRoundTrip.orElse(Duration.ZERO),
        regionBandwidth);
  }

  /** Returns a copy with the geography and the bandwidths of another network. */
  public NetworkSection withTopologyOf(NetworkSection other) {
    return with(other.geography(), other.bandwidth, other.rackBandwidth, other.nodeBandwidth);
  }

  /** Returns a copy with another geography and another bandwidth per link. */
  public NetworkSection with(Geography other, Optional<Bandwidth> ofEachLink) {
    return with(other, ofEachLink, rackBandwidth, nodeBandwidth);
  }

  private NetworkSection with(
      Geography other,
      Optional<Bandwidth> ofEachLink,
      Optional<Bandwidth> ofEachRack,
      Optional<Bandwidth> ofEachNode) {
    return new NetworkSection(
        latency,
        loss,
        duplicate,
        corrupt,
        burst,
        fifo,
        checksums,
        links,
        ofEachLink,
        other.domains().of(Domain.Extent.REGION),
        other.domains().of(Domain.Extent.ZONE),
        other.domains().of(Domain.Extent.RACK),
        other.matrix(),
        Optional.of(other.zoneRoundTrip()).filter(Duration::isPositive),
        other.regionBandwidth(),
        other.domains().of(Domain.Extent.RACK).isEmpty() ? Optional.empty() : ofEachRack,
        ofEachNode,
        tcp,
        delays,
        statesDatagrams);
  }

  /**
   * Returns a copy with the nodes in its regions, zones and racks renamed. A node that is mapped to
   * empty is removed.
   */
  public NetworkSection placing(Function<NodeId, Optional<NodeId>> names) {
    Geography geography = geography();
    Domains renamed = geography.domains().renamed(names);
    return renamed.equals(geography.domains()) ? this : with(geography.with(renamed), bandwidth);
  }

  /** Returns a copy whose failure domains list only nodes that exist. */
  NetworkSection among(SystemSection system, Optional<WorkloadSettings> workload) {
    if (domains(regions, zones, racks).isEmpty()) {
      return this;
    }
    Set<NodeId> nodes = new HashSet<>(system.servers());
    workload.ifPresent(load -> nodes.addAll(ScenarioNodes.numbered("c", load.clients())));
    return placing(node -> Optional.of(node).filter(nodes::contains));
  }

  /** Returns the settings for the simulation; a link inherits each value that it omits. */
  public NetworkSettings settings() {
    LinkSettings usual =
        new LinkSettings(latency, loss, duplicate, corrupt, burst, fifo, bandwidth);
    return new NetworkSettings(
        usual,
        links.stream().map(link -> link.over(usual)).toList(),
        checksums,
        geography(),
        tcp,
        delays,
        nodeBandwidth,
        rackBandwidth);
  }

  /** Overrides the settings of some links, in one direction; omitted values are inherited. */
  public record Link(
      @About("The senders, a node or a list; all if omitted.") List<NodeId> from,
      @About("The receivers, a node or a list; all if omitted.") List<NodeId> to,
      @About("The one-way message latency.") Optional<Distribution> latency,
      @About("Share of messages lost.") Optional<Share> loss,
      @About("Share of messages delivered twice.") Optional<Share> duplicate,
      @About("Share of messages corrupted in transit.") Optional<Share> corrupt,
      @About("Burst loss, in addition to loss.") Optional<BurstLoss> burst,
      @About(
              "Whether the links preserve order and drop in-flight messages when either end crashes.")
          Optional<Boolean> fifo,
      @About(
              "The bandwidth of each link in each direction; applies to transfers and sized messages.")
          Optional<Bandwidth> bandwidth) {
    public Link {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    /** Creates a link override that inherits the network's bandwidth. */
    public Link(
        List<NodeId> from,
        List<NodeId> to,
        Optional<Distribution> latency,
        Optional<Share> loss,
        Optional<Share> duplicate,
        Optional<Share> corrupt,
        Optional<BurstLoss> burst,
        Optional<Boolean> fifo) {
      this(from, to, latency, loss, duplicate, corrupt, burst, fifo, Optional.empty());
    }

    private LinkClass over(LinkSettings usual) {
      return new LinkClass(
          from,
          to,
          new LinkSettings(
              latency.orElse(usual.latency()),
              loss.orElse(usual.loss()),
              duplicate.orElse(usual.duplicate()),
              corrupt.orElse(usual.corrupt()),
              burst.or(usual::burst),
              fifo.orElse(usual.fifo()),
              bandwidth.or(usual::bandwidth)));
    }
  }

  /** Returns whether neither TCP nor datagrams were asked for, so that the system decides. */
  public boolean leavesTransportOpen() {
    return tcp.isEmpty() && !statesDatagrams;
  }

  /** Returns a copy that asks for datagrams, unless it has TCP. */
  public NetworkSection withStatedTransport() {
    return over(tcp, /* datagrams= */ true);
  }

  /** Returns this network, with TCP if the system needs it. */
  public NetworkSection asRequiredBy(Deployment<?> system) {
    return tcp.isEmpty() && RequiredSimulatorFeatures.of(system).tcp()
        ? over(Optional.of(TcpSettings.DEFAULT))
        : this;
  }
}
