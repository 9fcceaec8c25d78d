package dev.faultline.protocols.mqtt;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Enqueued;
import dev.faultline.protocols.mqtt.MqttFact.MessageDropped;
import dev.faultline.protocols.mqtt.MqttFact.SavedAtShutdown;
import dev.faultline.protocols.mqtt.MqttFact.SubscriptionRestored;
import dev.faultline.protocols.mqtt.MqttMessage.Connect;
import dev.faultline.protocols.mqtt.MqttMessage.Reset;
import dev.faultline.protocols.mqtt.MqttMessage.Segment;
import dev.faultline.protocols.mqtt.Packet.ConnAck;
import dev.faultline.protocols.mqtt.Packet.DeliveryPacket;
import dev.faultline.protocols.mqtt.Packet.PingReq;
import dev.faultline.protocols.mqtt.Packet.PingResp;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.Packet.SubAck;
import dev.faultline.protocols.mqtt.Packet.Subscribe;
import dev.faultline.protocols.mqtt.SessionState.Begun;
import dev.faultline.protocols.mqtt.SessionState.Granted;
import dev.faultline.trace.SilentDetection;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import dev.faultline.work.Jobs;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server: it accepts connections, keeps sessions and forwards each message to all subscribers.
 */
public final class Broker
    implements Node<MqttMessage>, ConnectionListener<MqttMessage>, Session.Owner {
  private record Attempt(Peer peer, long nonce) {}

  private record View(int clients, int subscriptions, int queued, int inFlight) {}

  private final Context<MqttMessage> context;
  private final MqttSetup setup;
  private final MosquittoConfig config;
  private final SessionStore store;
  private final NodeIdMap<Peer> peers = new NodeIdMap<>();
  private final List<Session> subscriptions = new ArrayList<>();
  private @Nullable Workers<Attempt> handshakes;
  private @Nullable Autosave autosave;
  private boolean isServing;

  public Broker(Context<MqttMessage> context, MqttSetup setup) {
    this.context = context;
    this.setup = setup;
    this.config = setup.config().mosquitto();
    this.store = new SessionStore(context, setup.config(), config.persistence());
  }

  @Override
  public void start() {
    context.report(new BrokerStarted());
    isServing = store.recover(client -> peer(client).session().state);
    for (NodeId subscriber : setup.subscribers()) {
      Session session = peer(subscriber).session;
      if (session != null && session.state.grantedQos.isPresent()) {
        subscriptions.add(session);
        if (store.savesPeriodically()) {
          context.report(new SubscriptionRestored(subscriber, session.state.messages()));
        }
      }
    }
    if (isServing && store.savesPeriodically()) {
      autosave = new Autosave(context, config, store);
    }
    if (setup.config().handshakeTime().isPositive()) {
      handshakes =
          context.workers(
              new WorkerSettings(1, new Capacity(setup.config().backlog()), QueuePolicy.REJECT),
              new Handshakes());
    }
  }

  /** Mosquitto saves its sessions when it is told to exit. */
  @Override
  public void stop(Shutdown shutdown) {
    if (autosave == null) {
      shutdown.exit();
      return;
    }
    isServing = false;
    store.save(() -> {
      context.report(new SavedAtShutdown());
      shutdown.exit();
    });
  }

  private Peer peer(NodeId client) {
    return peers.computeIfAbsent(client, Peer::new);
  }

  @Override
  public void receive(NodeId from, MqttMessage message) {
    if (isServing) {
      switch (message) {
        case Segment segment -> peer(from).receive(segment);
        case Connect(long nonce) -> peer(from).beginHandshake(nonce);
        case Reset(long nonce) -> peer(from).reset(nonce);
      }
    }
  }

  /** 4.5: the message is added to the session of every subscriber, connected or not. */
  @Override
  public void accept(Publish publish) {
    for (Session subscriber : subscriptions) {
      int qos = setup.rules().deliveryQos(publish.qos(), subscriber.state.grantedQos.orElseThrow());
      if (qos > 0 && config.isQueueFull(subscriber.queueLength())) {
        // The device is acknowledged all the same: MQTT 3.1.1 has no way to refuse a message.
        context.report(
            new MessageDropped(publish.message(), subscriber.peer, subscriber.queueLength()));
        continue;
      }
      subscriber.publish(publish.message(), qos);
      if (!subscriber.state.queue.isEmpty()) {
        context.report(new Enqueued(subscriber.state.queue.size()));
        countChange();
      }
    }
  }

  private void countChange() {
    if (autosave != null) {
      autosave.countChange();
    }
  }

  @Override
  public void refused(NodeId client, MqttMessage message) {
    peer(client).reset(message.clientNonce());
  }

  @Override
  public void disconnected(NodeId client) {
    peer(client).close(Cause.RESET);
  }

  @Override
  public Record view() {
    return new View(
        peers.size(),
        subscriptions.size(),
        subscriptions.stream().mapToInt(session -> session.state.queue.size()).sum(),
        subscriptions.stream().mapToInt(session -> session.state.inFlight.size()).sum());
  }

  /** The connection and the session of one client. Its node name is its client identifier. */
  private final class Peer {
    private final NodeId client;
    private final Timer keepAlive = context.timer("keep-alive", () -> close(Cause.KEEP_ALIVE));
    private @Nullable Attempt attempt;
    private @Nullable Connection connection;
    private @Nullable Session session;

    Peer(NodeId client) {
      this.client = client;
    }

    Session session() {
      if (session == null) {
        session =
            new Session(
                client, store, setup.rules(), setup.config().brokerMaxInflight(), Broker.this);
      }
      return session;
    }

    void beginHandshake(long nonce) {
      if (attempt != null && attempt.nonce() == nonce) {
        return; // The network duplicated it.
      }
      attempt = new Attempt(this, nonce);
      if (handshakes == null) {
        open(nonce);
      } else {
        handshakes.submit(attempt, setup.config().connectTimeout().toNanos());
      }
    }

    /** 3.1.4: disconnect the existing client, find its session, acknowledge, start delivery. */
    void open(long nonce) {
      close(Cause.TAKEOVER);
      boolean sessionPresent = session != null;
      if (!sessionPresent) {
        session().update(new Begun());
      }
      context.report(new Connected(client, sessionPresent, context.nanoTime()));
      connection =
          new Connection(context, store, client, nonce, context.random().nextLong(), this::handle);
      connection.send(new ConnAck(sessionPresent));
      session().attach(connection);
      restartKeepAlive();
    }

    void receive(Segment segment) {
      if (connection == null || !connection.carries(segment)) {
        context.send(client, new Reset(segment.clientNonce()));
      } else if (!connection.receive(segment)) {
        close(Cause.PACKET_LOST);
      }
    }

    private void handle(Packet packet) {
      restartKeepAlive();
      switch (packet) {
        case DeliveryPacket delivery -> session().receive(delivery);
        case PingReq() -> session().send(new PingResp());
        case Subscribe(int qos) -> subscribe(qos);
        case ConnAck unexpected ->
            throw new UnexpectedMessageException("the MQTT broker", unexpected);
        case SubAck unexpected ->
            throw new UnexpectedMessageException("the MQTT broker", unexpected);
        case PingResp unexpected ->
            throw new UnexpectedMessageException("the MQTT broker", unexpected);
      }
    }

    private void restartKeepAlive() {
      keepAlive.restart(setup.rules().maxSilenceNanos(setup.config().keepAlive()));
    }

    /** 3.8.4: a repeated subscription replaces the existing one without interrupting delivery. */
    private void subscribe(int qos) {
      if (session().state.grantedQos.isEmpty()) {
        subscriptions.add(session());
        countChange();
      }
      session().update(new Granted(qos));
      session().send(new SubAck());
    }

    void reset(long nonce) {
      if (attempt != null && attempt.nonce() == nonce) {
        attempt = null;
      }
      if (connection != null && connection.clientNonce() == nonce) {
        close(Cause.RESET);
      }
    }

    void close(Cause cause) {
      if (connection == null) {
        return;
      }
      context.report(new Closed(client, cause, context.nanoTime()));
      if (cause != Cause.TAKEOVER) {
        context.report(new SilentDetection(client));
      }
      if (cause != Cause.RESET) {
        context.send(client, new Reset(connection.clientNonce()));
      }
      connection.close();
      connection = null;
      keepAlive.cancel();
      session().detach();
      if (setup.config().cleanSession()) {
        subscriptions.remove(session());
        session = null;
      }
    }
  }

  private final class Handshakes implements Jobs<Attempt> {
    @Override
    public boolean isWithdrawn(Attempt attempt) {
      return !isServing || !attempt.equals(attempt.peer().attempt);
    }

    @Override
    public long begin(Attempt attempt) {
      return setup.config().handshakeTime().toNanos();
    }

    @Override
    public void done(Attempt attempt) {
      if (!isWithdrawn(attempt)) {
        attempt.peer().open(attempt.nonce());
      }
    }

    @Override
    public void shed(Attempt attempt, Jobs.Shed why) {
      context.send(attempt.peer().client, new Reset(attempt.nonce()));
    }
  }
}
