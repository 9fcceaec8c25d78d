package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttFact.MessageDropped;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.SubscriptionRestored;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.Packet.SubAck;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What became of each message at each subscriber, and which losses are allowed. */
public final class DeliveryHistory {
  /** The life of a connection or a subscription. */
  private static final class Lifetime {
    boolean hasEnded;
    long endedAt;
    boolean endedByCrash;

    void end(long time) {
      if (!hasEnded) {
        hasEnded = true;
        endedAt = time;
      }
    }
  }

  /**
   * Like an operation that its client's crash interrupts, a message this recent is not held against
   * the system.
   */
  private static final long IN_FLIGHT_NANOS = Duration.ofSeconds(1).toNanos();

  private static final class ClientState {
    int subscriberIndex = -1;
    Lifetime connection = new Lifetime();
    @Nullable Lifetime subscription;
    boolean isReceiving;

    /** The subscription in its persistent session, which ends only if the broker loses that. */
    Lifetime persistent = new Lifetime();
  }

  /** One message on its way to one subscriber. */
  public static final class Delivery {
    final Sighting published;
    final NodeId subscriber;

    /** Its index in {@link DeliveryHistory#all}, which is in the order of publication. */
    final int position;

    /** The latest subscription when the message was published, or one that replaced it in time. */
    private @Nullable Lifetime subscription;

    /** The connection that carried a message of QoS 0 to the broker. */
    private @Nullable Lifetime firstHop;

    /** Its place in the subscriber's queue, once the broker has dropped it. */
    private @Nullable Lifetime dropped;

    private boolean isCompleted;
    private int copies;

    private Delivery(
        Sighting published, NodeId subscriber, int position, @Nullable Lifetime subscription) {
      this.published = published;
      this.subscriber = subscriber;
      this.position = position;
      this.subscription = subscription;
    }

    public long publishedAt() {
      return published.time();
    }

    public NodeId device() {
      return published.node();
    }

    /** Returns whether both are copies of one publication. */
    public boolean hasSameMessage(Delivery other) {
      return published.equals(other.published);
    }

    public NodeId subscriber() {
      return subscriber;
    }

    /** Returns whether the device saw success. */
    public boolean isCompleted() {
      return isCompleted;
    }

    public boolean wasDropped() {
      return dropped != null;
    }

    public int copies() {
      return copies;
    }

    public boolean precedesSubscription() {
      return subscription == null;
    }

    /** Returns whether the device saw success, but a client that had subscribed has no copy. */
    public boolean isMissing() {
      return copies == 0 && isCompleted && subscription != null;
    }

    /** Returns whether it is missing, and no longer guaranteed to arrive. */
    public boolean isLost() {
      return isMissing() && !isGuaranteed();
    }

    /** Returns whether it is missing although it is guaranteed. */
    public boolean isOutstanding() {
      return isMissing() && isGuaranteed();
    }

    /**
     * Returns when a missing message ceased to be guaranteed, or was published if that is later.
     */
    public long lostAt() {
      long ended =
          Stream.of(subscription, firstHop, dropped)
              .filter(lifetime -> lifetime != null && lifetime.hasEnded)
              .mapToLong(lifetime -> Objects.requireNonNull(lifetime).endedAt)
              .min()
              .orElse(0);
      return Math.max(publishedAt(), ended);
    }

    /** Returns whether it is missing because its device crashed just after sending it at QoS 0. */
    public boolean wasLostWithDevice() {
      return wasLostOnFirstHop()
          && Objects.requireNonNull(firstHop).endedByCrash
          && lostAt() - publishedAt() <= IN_FLIGHT_NANOS;
    }

    /**
     * Returns whether it is missing because the connection ended on which its device sent it at QoS
     * 0.
     */
    public boolean wasLostOnFirstHop() {
      return isMissing() && firstHop != null && firstHop.hasEnded && firstHop.endedAt == lostAt();
    }

    private boolean isAwaited() {
      return copies == 0 && isGuaranteed();
    }

    /** Returns whether nothing has happened that allows the message to be lost. */
    public boolean isGuaranteed() {
      return subscription != null
          && !subscription.hasEnded
          && dropped == null
          && (firstHop == null || !firstHop.hasEnded);
    }
  }

  private final MqttSetup setup;
  private final NodeIdMap<ClientState> clients = new NodeIdMap<>();

  /** The deliveries of each message, in the order of publication and then of the subscribers. */
  private final List<Delivery> deliveries = new ArrayList<>();

  /** The first delivery of each message by its id; never iterated. */
  private final Map<Long, Delivery> byId = new HashMap<>();

  /** Every delivery before this position has arrived, or may be lost. */
  private int settled;

  private final SessionLossDetector sessionLoss;

  /**
   * The deliveries before this position were published before the broker's last loss of sessions.
   */
  private int beforeSessionLoss;

  private boolean hasLostSessions;

  public DeliveryHistory(MqttSetup setup) {
    this.setup = setup;
    this.sessionLoss = new SessionLossDetector(setup.config());
    for (int i = 0; i < setup.subscribers().size(); i++) {
      client(setup.subscribers().get(i)).subscriberIndex = i;
    }
  }

  private ClientState client(NodeId node) {
    return clients.computeIfAbsent(node, any -> new ClientState());
  }

  public void published(ApplicationMessage message, Sighting sighting) {
    int first = deliveries.size();
    for (NodeId subscriber : setup.subscribers()) {
      deliveries.add(
          new Delivery(sighting, subscriber, deliveries.size(), client(subscriber).subscription));
    }
    byId.put(message.id(), deliveries.get(first));
  }

  public void completed(ApplicationMessage message, NodeId device) {
    for (Delivery delivery : of(message)) {
      delivery.isCompleted = true;
      delivery.firstHop = setup.config().qos() == 0 ? client(device).connection : null;
    }
  }

  /** Counts a copy. Returns null if nobody published this message. */
  public @Nullable Delivery delivered(ApplicationMessage message, NodeId subscriber) {
    List<Delivery> all = of(message);
    if (all.isEmpty()) {
      return null;
    }
    Delivery delivery = all.get(client(subscriber).subscriberIndex);
    delivery.copies++;
    return delivery;
  }

  /** A subscription outlives its connection only with a persistent session and a QoS above 0. */
  public void subscribed(NodeId subscriber) {
    ClientState client = client(subscriber);
    client.subscription = isQueuedFor() ? client.persistent : client.connection;
    client.isReceiving = true;
  }

  private boolean isQueuedFor() {
    return !setup.config().cleanSession() && setup.config().deliveryQos() > 0;
  }

  /** Takes any fact of the broker other than {@link PacketSent}. */
  public void atBroker(Fact fact, long time) {
    if (sessionLoss.isLoss(fact)) {
      hasLostSessions = true;
      beforeSessionLoss = deliveries.size();
      setup.subscribers().forEach(subscriber -> client(subscriber).persistent.end(time));
    } else if (fact instanceof SubscriptionRestored restored) {
      renewSubscription(restored.subscriber());
      restored
          .messages()
          .forEach(message -> find(message, restored.subscriber()).ifPresent(this::renewGuarantee));
    } else if (fact instanceof MessageDropped drop
        && setup.config().mosquitto().isQueueFull(drop.length())) {
      find(drop.message(), drop.subscriber())
          .ifPresent(delivery -> {
            delivery.dropped = new Lifetime();
            delivery.dropped.end(time);
          });
    }
  }

  /** After a loss of sessions, a new subscription covers what devices send from then on. */
  public void sent(PacketSent sent) {
    if (!hasLostSessions) {
      return;
    }
    if (sent.packet() instanceof SubAck) {
      renewSubscription(sent.peer());
    } else if (sent.packet() instanceof Publish publish
        && !publish.dup()
        && sent.peer().equals(setup.broker())) {
      of(publish.message()).forEach(this::renewGuarantee);
    }
  }

  private void renewSubscription(NodeId subscriber) {
    ClientState client = client(subscriber);
    if (client.persistent.hasEnded) {
      client.persistent = new Lifetime();
    }
  }

  private void renewGuarantee(Delivery delivery) {
    Lifetime current = client(delivery.subscriber).persistent;
    if (isQueuedFor() && delivery.subscription != null && !current.hasEnded) {
      delivery.subscription = current;
      settled = Math.min(settled, delivery.position);
    }
  }

  public boolean hasLostSessions() {
    return hasLostSessions;
  }

  /** Returns whether the broker may have forgotten that it accepted or delivered the message. */
  boolean precedesSessionLoss(Delivery delivery) {
    return delivery.position < beforeSessionLoss;
  }

  private Optional<Delivery> find(ApplicationMessage message, NodeId subscriber) {
    return of(message).stream().skip(client(subscriber).subscriberIndex).findFirst();
  }

  public void crashed(NodeId node, long time) {
    client(node).connection.endedByCrash = true;
    disconnected(node, time);
  }

  public void disconnected(NodeId node, long time) {
    ClientState client = client(node);
    client.connection.end(time);
    client.connection = new Lifetime();
    client.isReceiving = false;
  }

  /** Returns whether a subscriber has had SUBACK on its current connection. */
  boolean isReceiving(NodeId subscriber) {
    return client(subscriber).isReceiving;
  }

  List<Delivery> of(ApplicationMessage message) {
    Delivery first = byId.get(message.id());
    return first == null
        ? List.of()
        : deliveries.subList(first.position, first.position + setup.subscribers().size());
  }

  Optional<Delivery> firstOutstanding() {
    while (settled < deliveries.size() && !deliveries.get(settled).isAwaited()) {
      settled++;
    }
    return deliveries.subList(settled, deliveries.size()).stream()
        .filter(Delivery::isOutstanding)
        .findFirst();
  }

  public List<Delivery> all() {
    return Collections.unmodifiableList(deliveries);
  }
}
