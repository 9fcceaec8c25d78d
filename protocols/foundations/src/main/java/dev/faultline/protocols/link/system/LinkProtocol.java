package dev.faultline.protocols.link.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.LinkConfig.ChecksumKind;
import dev.faultline.protocols.link.LinkConfig.Scheme;
import dev.faultline.protocols.link.LinkFact.EpochStarted;
import dev.faultline.protocols.link.LinkFact.FrameCorrupted;
import dev.faultline.protocols.link.LinkFact.FrameLate;
import dev.faultline.protocols.link.LinkFact.FrameTimedOut;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkMessage;
import dev.faultline.protocols.link.LinkWorkloadService;
import dev.faultline.protocols.link.SlidingWindowReceiver;
import dev.faultline.protocols.link.SlidingWindowRules;
import dev.faultline.protocols.link.SlidingWindowSender;
import dev.faultline.protocols.link.invariants.ErrorDetectionInvariant;
import dev.faultline.protocols.link.invariants.ExactlyOnceInOrderInvariant;
import dev.faultline.protocols.link.invariants.TransmissionTimingInvariant;
import dev.faultline.protocols.link.invariants.UnambiguousSequenceNumberInvariant;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The protocol {@code link}: clients are senders, and servers are receivers. */
@BuiltInProtocol("link")
public final class LinkProtocol extends DeclaredProtocol<LinkConfig> {
  private static final String NAME = "link";

  private record Links(
      DeploymentSpec<LinkMessage> spec, LinkConfig config, SlidingWindowRules rules)
      implements DeclaredDeployment<LinkMessage>, MetricCollector.Provider, RunRequirements {
    @Override
    public boolean needsFifo() {
      return config.ordered();
    }

    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(
          new LinkMetricCollector(config, rules, warmUpNanos, durationNanos),
          new ChecksumMetricCollector(config));
    }

    @Override
    public List<ConfigProblem> misfits(RunSettings run) {
      String problem =
          "operations time out before their first retransmission; set workload.timeout to several times "
              + Durations.format(config.timeout());
      return run.workload().stream()
          .filter(load -> load.timeout().compareTo(config.timeout()) <= 0)
          .map(load -> new ConfigProblem("timeout", problem, false))
          .toList();
    }
  }

  public LinkProtocol() {
    super(
        LinkFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "A reliable link from checksums, acknowledgements and retransmission: stop-and-wait, go-back-N or selective repeat.")
                .services(LinkWorkloadService.NAME)
                .tiers(new Tier("servers", 'n', 1, 1))));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return List.of(LinkMetricCollector.SEQUENCE_NUMBERS);
  }

  @Override
  public LinkConfig defaults() {
    return defaults(Duration.ZERO);
  }

  @Override
  public LinkConfig defaults(Duration roundTrip) {
    return LinkConfig.fitting(roundTrip);
  }

  @Override
  public LinkConfig adaptDefaults(LinkConfig config, Set<String> stated) {
    return Waits.lengthened(
        config, "frameLifetime", stated, config.timeout(), config.timeout().multipliedBy(2));
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void check(LinkConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(LinkConfig config, LinkConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change any setting, because both ends of a link must agree");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(LinkConfig config, RunSettings run) {
    boolean slides = config.scheme() != Scheme.STOP_AND_WAIT;
    boolean exceeds =
        config.window().orElse(LinkConfig.DEFAULT_WINDOW)
            > new SlidingWindowRules().maxWindow(config);
    boolean corrupts = corrupts(run);
    boolean hasSample = config.errorSample().isPresent();
    String corruption = "network.corrupt, or a fault that corrupts messages";
    return Stream.of(
            unless(slides, "scheme: go-back-n or selective-repeat", "window", "W01"),
            unless(
                !slides || exceeds,
                "sequenceBits of at most 7 and the default window, or a window one above the limit",
                "W01"),
            unless(!config.ordered(), "ordered: false", "frameLifetime", "W02"),
            unless(corrupts, corruption, "bitErrors"),
            unless(corrupts || hasSample, corruption, "checksum"),
            unless(
                hasSample || (corrupts && config.checksum() == ChecksumKind.SUM),
                "checksum: sum and corrupted messages, or errorSample",
                "modulus"))
        .flatMap(each -> each)
        .toList();
  }

  private static boolean corrupts(RunSettings run) {
    return !run.network().link().corrupt().isNone()
        || run.network().classes().stream().anyMatch(links -> !links.settings().corrupt().isNone())
        || PlannedFaults.of(run).stream().anyMatch(PlannedFault::corruptsMessages);
  }

  @Override
  public Deployment<?> deploy(LinkConfig config, List<NodeId> nodes, Optional<String> flaw) {
    SlidingWindowRules rules = rules(flaw, SlidingWindowRules::new);
    requireWindowFits(config, rules.maxWindow(config));
    DeploymentSpec<LinkMessage> spec =
        new DeploymentSpec<LinkMessage>(NAME)
            .role(
                "receivers", nodes, 0, context -> new SlidingWindowReceiver(context, config, rules))
            .standalone(nodes)
            .client(context ->
                new SlidingWindowSender(context, config, rules, receiverOf(context.self(), nodes)))
            .guarantees()
            .clocks(
                config.ordered()
                    ? new ClockAssumption.None()
                    : new ClockAssumption.Rates(SlidingWindowRules.MAX_DRIFT))
            .invariants(() ->
                List.of(
                    new ExactlyOnceInOrderInvariant(),
                    new UnambiguousSequenceNumberInvariant(config),
                    new ErrorDetectionInvariant(),
                    new TransmissionTimingInvariant(config),
                    new SyncBeforeAckInvariant(NAME, List.of(EpochStarted.class))))
            .mustSee("message-confirmed", MessageConfirmed.class)
            .maySee("frame-timed-out", FrameTimedOut.class)
            .maySee("frame-corrupted", FrameCorrupted.class)
            .maySee("frame-late", FrameLate.class)
            .timeouts(
                List.of(
                    new Timeout(
                        "timeout",
                        config.timeout(),
                        Timeout.Waiting.CLIENTS,
                        1,
                        "frames are retransmitted before they can be acknowledged")))
            .recovery(() -> recovery(config, rules, nodes.size()));
    return new Links(spec, config, rules);
  }

  private static void requireWindowFits(LinkConfig config, int maxWindow) {
    int window = config.window().orElse(1);
    if (config.scheme() != Scheme.STOP_AND_WAIT && window > maxWindow) {
      throw new IllegalArgumentException(
          "window: expected at most "
              + maxWindow
              + " for "
              + (config.isSelective() ? "selective-repeat" : "go-back-n")
              + " with "
              + config.sequenceBits()
              + "-bit sequence numbers, got "
              + window);
    }
  }

  /** Assigns the clients {@code c1} onwards to the receivers in turn. */
  private static NodeId receiverOf(NodeId client, List<NodeId> receivers) {
    return receivers.get((Integer.parseInt(client.name().substring(1)) - 1) % receivers.size());
  }

  /** At worst, each message ahead of a probe waits for a number and is retransmitted once. */
  private static Recovery recovery(LinkConfig config, SlidingWindowRules rules, int receivers) {
    Duration latency =
        Collections.min(List.of(Duration.ofMillis(1), config.timeout().dividedBy(10)));
    Duration exchange = config.frameTime().plus(latency).multipliedBy(2);
    Duration reuse = rules.reuseDelay(config);
    Duration bound = exchange.plus(config.timeout()).plus(reuse).multipliedBy(4).plusSeconds(1);
    return new Recovery(new Distribution.Constant(latency), bound, receivers)
        .withCatchUp(exchange.plus(reuse.dividedBy(config.sequenceSpace() / 2)));
  }
}
