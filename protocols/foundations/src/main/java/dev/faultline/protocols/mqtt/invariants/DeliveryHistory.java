package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What became of each message at each subscriber, from the clients' facts alone. */
public final class DeliveryHistory {
  /** The life of a connection or a subscription, as its client sees it. */
  private static final class Lifetime {
    boolean hasEnded;
    long endedAt;
  }

  private static final class ClientState {
    int subscriberIndex = -1;
    Lifetime connection = new Lifetime();
    @Nullable Lifetime subscription;
    boolean isReceiving;
  }

  /** One message on its way to one subscriber. */
  public static final class Delivery {
    final Sighting published;
    final NodeId subscriber;

    /** Its index in {@link DeliveryHistory#all}, which is in the order of publication. */
    final int position;

    /** The latest subscription when the message was published. */
    private final @Nullable Lifetime subscription;

    /** The connection that carried a message of QoS 0 to the broker. */
    private @Nullable Lifetime firstHop;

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

    /** Returns whether it is missing although it is guaranteed. */
    public boolean isOutstanding() {
      return isMissing() && isGuaranteed();
    }

    /**
     * Returns when a missing message ceased to be guaranteed, or was published if that is later.
     */
    public long lostAt() {
      long ended =
          Stream.of(subscription, firstHop)
              .filter(lifetime -> lifetime != null && lifetime.hasEnded)
              .mapToLong(lifetime -> Objects.requireNonNull(lifetime).endedAt)
              .min()
              .orElse(0);
      return Math.max(publishedAt(), ended);
    }

    private boolean isAwaited() {
      return copies == 0 && isGuaranteed();
    }

    /** Returns whether nothing has happened that allows the message to be lost. */
    public boolean isGuaranteed() {
      return subscription != null
          && !subscription.hasEnded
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

  public DeliveryHistory(MqttSetup setup) {
    this.setup = setup;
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
    boolean isQueuedFor = !setup.config().cleanSession() && setup.config().deliveryQos() > 0;
    client.subscription = isQueuedFor ? new Lifetime() : client.connection;
    client.isReceiving = true;
  }

  public void disconnected(NodeId node, long time) {
    ClientState client = client(node);
    client.connection.hasEnded = true;
    client.connection.endedAt = time;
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
