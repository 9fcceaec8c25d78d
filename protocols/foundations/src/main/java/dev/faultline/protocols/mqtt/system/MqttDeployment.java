package dev.faultline.protocols.mqtt.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.mqtt.Broker;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.MessageDropped;
import dev.faultline.protocols.mqtt.MqttMessage;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet;
import dev.faultline.protocols.mqtt.PublisherDevice;
import dev.faultline.protocols.mqtt.Subscriber;
import dev.faultline.protocols.mqtt.invariants.DeliveryInvariants;
import dev.faultline.protocols.mqtt.invariants.PacketFlowInvariant;
import dev.faultline.protocols.mqtt.invariants.TimeoutsInvariant;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A broker with its subscribers. The workload's clients are the devices. */
final class MqttDeployment
    implements DeclaredDeployment<MqttMessage>, MetricCollector.Provider, DiagnosticProvider {
  /** Ample time for the eight packets and syncs of one message on a healthy network. */
  private static final Duration TIME_PER_MESSAGE = Duration.ofMillis(100);

  /**
   * How often a client may have to reconnect after the faults, as late packets break connections.
   */
  private static final int RECOVERY_ROUNDS = 4;

  private final MqttSetup setup;
  private final MqttConfig config;
  private final DeploymentSpec<MqttMessage> spec = new DeploymentSpec<>(MqttProtocol.NAME);

  MqttDeployment(MqttSetup setup) {
    this.setup = setup;
    this.config = setup.config();
    spec.role(
            MqttProtocol.SUBSCRIBERS.name(),
            setup.subscribers(),
            setup.subscribers().size(),
            context -> new Subscriber(context, setup))
        .role(
            MqttProtocol.BROKERS.name(),
            List.of(setup.broker()),
            0,
            context -> new Broker(context, setup))
        .standalone(setup.subscribers())
        .standalone(List.of(setup.broker()))
        .client(context -> new PublisherDevice(context, setup))
        .contended()
        .guarantees()
        .invariants(() -> DeliveryInvariants.all(setup))
        .invariants(() -> List.of(new PacketFlowInvariant(setup), new TimeoutsInvariant(setup)))
        .mustSee("delivered", Delivered.class)
        .goal(() ->
            new FactCoverageGoal<>(
                "mqtt/session-resumed", false, Connected.class, Connected::sessionPresent))
        .goal(() -> closedBy("mqtt/keep-alive-expired", Cause.KEEP_ALIVE))
        .goal(() -> closedBy("mqtt/takeover", Cause.TAKEOVER))
        .maySee("message-dropped", MessageDropped.class)
        .timeouts(
            List.of(
                new Timeout(
                    "connectTimeout",
                    config.connectTimeout(),
                    Timeout.Waiting.CLIENTS,
                    1,
                    "no client can connect"),
                new Timeout(
                    "keepAlive",
                    config.keepAlive(),
                    Timeout.Waiting.CLIENTS,
                    1,
                    "idle connections are closed")));
    if (!config.cleanSession()) {
      spec.invariants(
          () -> List.of(new SyncBeforeAckInvariant(MqttProtocol.NAME, List.of(Packet.class))));
    }
  }

  private static Sometimes closedBy(String name, Cause cause) {
    return new FactCoverageGoal<>(name, false, Closed.class, closed -> closed.cause() == cause);
  }

  @Override
  public DeploymentSpec<MqttMessage> spec() {
    return spec;
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new DeliveryMetricCollector(setup, warmUpNanos, durationNanos),
        new ConnectionMetricCollector(setup.broker(), warmUpNanos, durationNanos));
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return config.deliveryQos() == 0 && config.mosquitto().maxQueued() > 0
        ? List.of(new SubscriberBacklogCollector(setup))
        : List.of();
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return MqttConfigWarnings.differences(config, run);
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    List<ConfigProblem> misfits = new ArrayList<>(MqttConfigWarnings.missingTcp(run).toList());
    int waiting = Math.min(config.backlog() + 1, run.clients().size() + setup.subscribers().size());
    Duration wait = config.handshakeTime().multipliedBy(waiting);
    if (wait.compareTo(config.connectTimeout()) >= 0) {
      misfits.add(
          new ConfigProblem(
              "connectTimeout",
              "a client can wait "
                  + Durations.format(wait)
                  + " for its handshake, so it may time out again and again; lower 'backlog' or 'handshakeTime'",
              false));
    }
    return misfits;
  }

  /**
   * A client needs two keep-alives to notice a dead connection. Each round of attempts admits a
   * full backlog.
   */
  @Override
  public Recovery recovery() {
    Duration attempt = config.connectTimeout().plus(config.reconnectBackoff().max());
    Duration turn =
        config.handshakeTime().isZero()
            ? Duration.ZERO
            : config.handshakeTime().plus(attempt.dividedBy(config.backlog() + 1));
    int subscribers = setup.subscribers().size();
    Duration bound =
        config
            .keepAlive()
            .multipliedBy(2)
            .plus(attempt)
            .multipliedBy(RECOVERY_ROUNDS)
            .plus(turn.multipliedBy(subscribers));
    return new Recovery(new Distribution.Constant(Duration.ofMillis(1)), bound, subscribers + 1)
        .withTurn(turn.plus(TIME_PER_MESSAGE))
        .withCatchUp(TIME_PER_MESSAGE.multipliedBy(subscribers));
  }
}
