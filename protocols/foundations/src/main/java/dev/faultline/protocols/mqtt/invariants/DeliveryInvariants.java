package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.MessageDropped;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.MqttFact.SavedAtShutdown;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttFact.SubscriptionRestored;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet.PubRec;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory.Delivery;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The end-to-end promises of each QoS level. They share one {@link DeliveryHistory}. */
public final class DeliveryInvariants extends PropertyChecker {
  private static final class SubscriberState {
    /** For each device, the latest of its messages that was delivered. */
    final NodeIdMap<Delivery> latest = new NodeIdMap<>();

    /** The delivered messages of QoS 2 for which no PUBREC was sent yet, by packet identifier. */
    final Map<Integer, Delivery> unacknowledged = new LinkedHashMap<>();
  }

  private final MqttSetup setup;
  private final DeliveryHistory history;
  private final NodeIdMap<SubscriberState> subscribers = new NodeIdMap<>();

  /** The positions of the deliveries that may happen more than once. */
  private final BitSet mayRepeat = new BitSet();

  private final CheckedProperty noLoss =
      declare(
              "no-loss",
              "A device discards a message once its publication is complete. Only the end of a session, a full queue, or a broken connection at QoS 0, may lose it.")
          .checkedAtRest();
  private final CheckedProperty noDuplicates =
      declare(
          "no-duplicates",
          "Only a resend at QoS 1, or a broker that has lost sessions, may duplicate a message. Applications that use QoS 0 or 2 do not deduplicate, so they would act twice.");
  private final CheckedProperty inOrder =
      declare(
          "in-order",
          "A subscriber must get what a device published, in that order. Otherwise an old reading can replace a newer one.");
  private long deliveries;

  private DeliveryInvariants(MqttSetup setup) {
    super(
        List.of(
            Published.class,
            PublishCompleted.class,
            Delivered.class,
            Subscribed.class,
            Closed.class,
            PacketSent.class,
            Crashed.class,
            Wiped.class,
            BrokerStarted.class,
            SavedAtShutdown.class,
            SubscriptionRestored.class,
            MessageDropped.class));
    this.setup = setup;
    this.history = new DeliveryHistory(setup);
  }

  public static List<Invariant> all(MqttSetup setup) {
    return new DeliveryInvariants(setup).invariants();
  }

  private CheckedProperty declare(String name, String reason) {
    return property("mqtt/" + name, reason)
        .countedBy(() -> deliveries)
        .claims((fact, node) -> claim(fact));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (!(fact instanceof PacketSent) && node.equals(setup.broker())) {
      history.atBroker(fact, sighting().time());
    }
    switch (fact) {
      case PacketSent sent -> sent(sent, node);
      case Delivered delivered -> delivered(delivered, node);
      case Published(ApplicationMessage message) -> history.published(message, sighting());
      case PublishCompleted(ApplicationMessage message) -> history.completed(message, node);
      case Subscribed() -> history.subscribed(node);
      case Closed closed -> history.disconnected(node, sighting().time());
      case Crashed() -> crashed(node, sighting().time());
      default -> {}
    }
  }

  private void sent(PacketSent sent, NodeId node) {
    history.sent(sent);
    if (sent.packet() instanceof Publish publish && publish.dup() && publish.qos() == 1) {
      for (Delivery delivery : history.of(publish.message())) {
        if (sent.peer().equals(setup.broker()) || sent.peer().equals(delivery.subscriber)) {
          mayRepeat.set(delivery.position);
        }
      }
    } else if (sent.packet() instanceof PubRec(int id) && sent.peer().equals(setup.broker())) {
      subscriber(node).unacknowledged.remove(id);
    }
  }

  /** A subscriber cannot call its application and store the packet identifier atomically. */
  private void crashed(NodeId node, long time) {
    history.disconnected(node, time);
    SubscriberState subscriber = subscribers.get(node);
    if (subscriber != null) {
      subscriber.unacknowledged.values().forEach(delivery -> mayRepeat.set(delivery.position));
      subscriber.unacknowledged.clear();
    }
  }

  private void delivered(Delivered fact, NodeId node) {
    deliveries++;
    String payload = fact.message().payload();
    Delivery delivery = history.delivered(fact.message(), node);
    if (delivery == null || !messageOf(delivery).equals(fact.message())) {
      inOrder.violated(node + " delivered " + payload + ", which nobody published");
      return;
    }
    SubscriberState subscriber = subscriber(node);
    if (setup.config().deliveryQos() == 2) {
      subscriber.unacknowledged.put(fact.packetId(), delivery);
    }
    if (delivery.copies() > 1) {
      if (!mayRepeat.get(delivery.position) && !history.precedesSessionLoss(delivery)) {
        noDuplicates.violated(
            delivery.published,
            ViolationMessage.of(
                "%s delivered %s twice, although no retransmission at QoS 1 explains the duplicate",
                node, payload));
      }
      return;
    }
    Delivery latest = subscriber.latest.get(delivery.published.node());
    if (latest == null || latest.position < delivery.position) {
      subscriber.latest.put(delivery.published.node(), delivery);
      return;
    }
    // A resent copy comes after later messages, and is the first to arrive if the original was
    // lost.
    boolean mayBeLate =
        (mayRepeat.get(delivery.position) && !delivery.isGuaranteed())
            || history.precedesSessionLoss(delivery);
    if (!mayBeLate) {
      inOrder.violated(
          delivery.published,
          node
              + " delivered "
              + payload
              + " after "
              + messageOf(latest).payload()
              + ", which was published later");
    }
  }

  private SubscriberState subscriber(NodeId node) {
    return subscribers.computeIfAbsent(node, any -> new SubscriberState());
  }

  private static ApplicationMessage messageOf(Delivery delivery) {
    return ((Published) delivery.published.fact()).message();
  }

  @Override
  protected void checkAtRest() {
    history
        .firstOutstanding()
        .ifPresent(lost ->
            noLoss.violated(
                lost.published,
                lost.subscriber
                    + " never got "
                    + messageOf(lost).payload()
                    + ", although it was subscribed and "
                    + lost.published.node()
                    + " completed the publication"));
    for (NodeId node : setup.subscribers()) {
      if (!history.isReceiving(node)) {
        noLoss.violated(node + " did not connect and subscribe after the faults ended");
      }
    }
  }

  private static Optional<FactAssertion> claim(Fact fact) {
    return switch (fact) {
      case Published(ApplicationMessage message) ->
          Optional.of(new FactAssertion("message " + message.payload(), "published"));
      case PublishCompleted(ApplicationMessage message) ->
          Optional.of(new FactAssertion("message " + message.payload(), "completed"));
      case Delivered delivered ->
          Optional.of(new FactAssertion("message " + delivered.message().payload(), "delivered"));
      default -> Optional.empty();
    };
  }
}
