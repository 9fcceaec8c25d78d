package dev.faultline.protocols.coap.system;

import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.coap.CoapClient;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.OutOfMessageIds;
import dev.faultline.protocols.coap.CoapMessage;
import dev.faultline.protocols.coap.CoapRules;
import dev.faultline.protocols.coap.CoapServer;
import dev.faultline.protocols.coap.ReadingsWorkloadService;
import dev.faultline.protocols.coap.invariants.CoapInvariants;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The protocol {@code coap}: devices post readings to independent servers. */
@BuiltInProtocol("coap")
public final class CoapProtocol extends DeclaredProtocol<CoapConfig> {
  private static final String NAME = "coap";
  private static final Duration LONGEST_TRANSMIT_WAIT = Duration.ofDays(100);

  public CoapProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Confirmable messages of the Constrained Application Protocol: retransmission with exponential backoff, and deduplication by message ID (RFC 7252).")
            .services(ReadingsWorkloadService.NAME)
            .flaws(CoapFlaw.values(), CoapFlaw::flaw, CoapFlaw::factory));
  }

  @Override
  public CoapConfig defaults() {
    return CoapConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void check(CoapConfig config) {
    if (config.maxTransmitWait().compareTo(LONGEST_TRANSMIT_WAIT) > 0) {
      throw new IllegalArgumentException(
          "MAX_RETRANSMIT: the resulting MAX_TRANSMIT_WAIT must be at most "
              + LONGEST_TRANSMIT_WAIT.toDays()
              + " days; lower MAX_RETRANSMIT or ACK_TIMEOUT");
    }
  }

  @Override
  public void checkUpgrade(CoapConfig config, CoapConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change the settings of coap: clients and servers share them");
    }
  }

  @Override
  public Deployment<?> deploy(CoapConfig config, List<NodeId> servers, Optional<String> flaw) {
    Function<CoapConfig, CoapRules> factory = rules(flaw, () -> CoapRules::new);
    CoapRules rules = factory.apply(config);
    String otherwise = "every request times out before its acknowledgement can arrive";
    return new CoapDeployment(
        config,
        new DeploymentSpec<CoapMessage>(NAME)
            .role(
                Tier.SERVERS.name(), servers, 0, context -> new CoapServer(context, config, rules))
            .standalone(servers)
            .client(context -> new CoapClient(context, servers, config, rules))
            .leaders(List.of())
            .guarantees()
            .invariants(() -> CoapInvariants.all(config))
            .mustSee("acknowledged", Acknowledged.class)
            .maySee("duplicate-detected", DuplicateDetected.class)
            .maySee("gave-up", GaveUp.class)
            .maySee("out-of-message-ids", OutOfMessageIds.class)
            .timeouts(
                List.of(
                    new Timeout(
                        "ACK_TIMEOUT",
                        config.maxInitialTimeout(),
                        Timeout.Waiting.CLIENTS,
                        1,
                        otherwise)))
            .recovery(() -> recovery(config, servers.size())));
  }

  /**
   * An attempt waits for a message ID and then for its acknowledgement. The bound allows four: the
   * last one of the load, two whose IDs the server still has in its cache, and one that succeeds.
   */
  private static Recovery recovery(CoapConfig config, int servers) {
    Duration attempt = config.exchangeLifetime().plus(config.maxTransmitWait());
    Distribution fast = new Distribution.Constant(Duration.ofNanos(100_000));
    return new Recovery(fast, Duration.ofSeconds(attempt.multipliedBy(4).toSeconds() + 1), servers)
        .withSync(fast);
  }

  private record CoapDeployment(CoapConfig config, DeploymentSpec<CoapMessage> spec)
      implements DeclaredDeployment<CoapMessage>, MetricCollector.Provider {
    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(new CoapMetricCollector(config, warmUpNanos, durationNanos));
    }

    @Override
    public List<ConfigProblem> misfits(RunSettings run) {
      Optional<Duration> timeout = run.workload().map(load -> load.timeout());
      boolean timesOutFirst =
          timeout.filter(limit -> limit.compareTo(config.ackTimeout()) <= 0).isPresent();
      Duration usual = new ReadingsWorkloadService().defaultTimeout();
      if (!timesOutFirst
          && timeout.equals(Optional.of(usual))
          && usual.compareTo(config.maxTransmitWait()) < 0) {
        return List.of(
            new ConfigProblem(
                "MAX_RETRANSMIT",
                "operations time out after the default of "
                    + Durations.format(usual)
                    + ", before a client gives up; set workload.timeout above MAX_TRANSMIT_WAIT, which is "
                    + Durations.format(config.maxTransmitWait()),
                false));
      }
      String problem =
          "operations time out before their first retransmission; set workload.timeout above MAX_TRANSMIT_WAIT, which is "
              + Durations.format(config.maxTransmitWait());
      return timesOutFirst && config.maxRetransmit() > 0
          ? List.of(new ConfigProblem("ACK_TIMEOUT", problem, false))
          : List.of();
    }
  }
}
