package dev.faultline.protocols.mqtt;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.protocols.mqtt.MosquittoConfig.Persistence;
import dev.faultline.protocols.mqtt.MqttFact.BackingOff;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Connecting;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttMessage.Connect;
import dev.faultline.protocols.mqtt.MqttMessage.Reset;
import dev.faultline.protocols.mqtt.MqttMessage.Segment;
import dev.faultline.protocols.mqtt.Packet.ConnAck;
import dev.faultline.protocols.mqtt.Packet.DeliveryPacket;
import dev.faultline.protocols.mqtt.Packet.PingReq;
import dev.faultline.protocols.mqtt.Packet.PingResp;
import dev.faultline.protocols.mqtt.Packet.SubAck;
import dev.faultline.protocols.mqtt.Packet.Subscribe;
import dev.faultline.protocols.mqtt.SessionState.Begun;
import dev.faultline.protocols.mqtt.SessionState.Renewed;
import dev.faultline.trace.SilentDetection;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What devices and subscribers share: connecting, keep-alive, and reconnecting with backoff. */
abstract class MqttClient
    implements Node<MqttMessage>, ConnectionListener<MqttMessage>, Session.Owner {
  /** The most by which the scheduling of real clients separates simultaneous reconnections. */
  private static final long RECONNECT_SPREAD_NANOS = Duration.ofMillis(5).toNanos();

  private enum State {
    DISCONNECTED,
    CONNECTING,
    CONNECTED,
    PINGING
  }

  private record View(State state, int queued, int inFlight, int awaitingRelease) {}

  final Context<MqttMessage> context;
  final MqttConfig config;
  final Session session;
  private final NodeId broker;
  private final SessionStore store;
  private final Timer reconnect;
  private final Timer connectTimeout;
  private final Timer keepAlive;
  private State state = State.DISCONNECTED;
  private @Nullable Connection connection;
  private long nonce;
  private long backoffNanos;
  private boolean isStarting = true;

  MqttClient(Context<MqttMessage> context, MqttSetup setup) {
    this.context = context;
    this.config = setup.config();
    this.broker = setup.broker();
    this.store = new SessionStore(context, config, Persistence.SYNC);
    this.session = new Session(broker, store, setup.rules(), config.maxInflight(), this);
    this.reconnect = context.timer("reconnect", this::connect);
    this.connectTimeout = context.timer("connect timeout", () -> close(Cause.CONNECT_TIMEOUT));
    this.keepAlive = context.timer("keep-alive", this::checkKeepAlive);
    this.backoffNanos = config.reconnectBackoff().min().toNanos();
  }

  /** Called after each CONNACK. */
  abstract void connected();

  /** Called for each unacknowledged message of a session that has ended. */
  void abandoned(ApplicationMessage message) {}

  @Override
  public void start() {
    if (store.recover(peer -> session.state)) {
      connect();
    }
  }

  /** Returns whether this incarnation's first attempt to connect is still under way. */
  boolean isStarting() {
    return isStarting;
  }

  private void connect() {
    state = State.CONNECTING;
    nonce = context.random().nextLong();
    context.report(new Connecting(context.nanoTime()));
    context.send(broker, new Connect(nonce));
    connectTimeout.restart(config.connectTimeout());
  }

  private boolean isCurrent(MqttMessage message) {
    return state != State.DISCONNECTED && message.clientNonce() == nonce;
  }

  @Override
  public void receive(NodeId from, MqttMessage message) {
    switch (message) {
      case Segment segment -> receiveSegment(segment);
      case Reset reset -> refused(from, reset);
      case Connect unexpected -> throw new UnexpectedMessageException("an MQTT client", unexpected);
    }
  }

  private void receiveSegment(Segment segment) {
    if (!isCurrent(segment)) {
      context.send(broker, new Reset(segment.clientNonce()));
      return;
    }
    if (connection == null) {
      connection =
          new Connection(context, store, broker, nonce, segment.brokerNonce(), this::handle);
    }
    if (connection.carries(segment) && !connection.receive(segment)) {
      close(Cause.PACKET_LOST);
    }
  }

  private void handle(Packet packet) {
    state = State.CONNECTED;
    switch (packet) {
      case DeliveryPacket delivery -> session.receive(delivery);
      case ConnAck(boolean sessionPresent) -> open(sessionPresent);
      case SubAck() -> context.report(new Subscribed());
      case PingResp() -> {}
      case Subscribe unexpected ->
          throw new UnexpectedMessageException("an MQTT client", unexpected);
      case PingReq unexpected -> throw new UnexpectedMessageException("an MQTT client", unexpected);
    }
  }

  private void open(boolean sessionPresent) {
    isStarting = false;
    connectTimeout.cancel();
    keepAlive.restart(config.keepAlive());
    backoffNanos = config.reconnectBackoff().min().toNanos();
    context.report(new Connected(broker, sessionPresent, context.nanoTime()));
    if (!sessionPresent) {
      beginSession();
    }
    session.attach(Objects.requireNonNull(connection));
    connected();
  }

  /**
   * 3.2.2.2 leaves it to the client what to do if the broker has no session. Paho's {@code
   * ClientState} discards unacknowledged messages only with a clean session.
   */
  private void beginSession() {
    if (!config.cleanSession()) {
      session.update(new Renewed());
    } else {
      session.state.inFlight.values().forEach(sent -> abandoned(sent.message()));
      session.update(new Begun());
    }
  }

  /** 3.1.2.10. A client that only sends pings too, or it would never notice a dead broker. */
  private void checkKeepAlive() {
    long remaining = config.keepAlive().toNanos() - Objects.requireNonNull(connection).idleNanos();
    if (state == State.PINGING) {
      close(Cause.KEEP_ALIVE);
    } else if (remaining > 0) {
      keepAlive.restart(remaining);
    } else {
      state = State.PINGING;
      session.send(new PingReq());
      keepAlive.restart(config.keepAlive());
    }
  }

  @Override
  public void refused(NodeId peer, MqttMessage message) {
    if (isCurrent(message)) {
      close(Cause.RESET);
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    if (peer.equals(broker) && state != State.DISCONNECTED) {
      close(Cause.RESET);
    }
  }

  private void close(Cause cause) {
    isStarting = false;
    context.report(new Closed(broker, cause, context.nanoTime()));
    context.report(new SilentDetection(broker));
    if (cause != Cause.RESET) {
      context.send(broker, new Reset(nonce));
    }
    if (connection != null) {
      connection.close();
      connection = null;
    }
    state = State.DISCONNECTED;
    session.detach();
    connectTimeout.cancel();
    keepAlive.cancel();
    double shortening = config.jitter().value() * context.random().nextDouble();
    long waitNanos = backoffNanos - (long) (shortening * (double) backoffNanos);
    context.report(new BackingOff(waitNanos));
    reconnect.restart(waitNanos + schedulingDelayNanos(cause));
    backoffNanos = Math.min(2 * backoffNanos, config.reconnectBackoff().max().toNanos());
  }

  /**
   * A broker that exits resets all connections at once. If it also forgets its subscriptions, the
   * order of the reconnections decides what is lost, so a tie must not always favour subscribers.
   */
  private long schedulingDelayNanos(Cause cause) {
    boolean orderMatters =
        cause == Cause.RESET
            && (config.cleanSession() || config.mosquitto().persistence() != Persistence.SYNC);
    return orderMatters ? context.random().nextLong(RECONNECT_SPREAD_NANOS) : 0;
  }

  @Override
  public Record view() {
    return new View(
        state,
        session.state.queue.size(),
        session.state.inFlight.size(),
        session.state.received.size());
  }
}
