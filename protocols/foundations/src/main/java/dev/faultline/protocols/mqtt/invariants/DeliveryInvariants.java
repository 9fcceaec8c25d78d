package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.SharedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet.PubRec;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory.Delivery;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The end-to-end promises of each QoS level. They share one {@link DeliveryHistory}. */
public final class DeliveryInvariants implements SharedChecker {
  private static final List<Class<? extends Fact>> OBSERVED =
      List.of(
          Published.class,
          PublishCompleted.class,
          Delivered.class,
          Subscribed.class,
          Closed.class,
          PacketSent.class,
          Crashed.class);

  private static final class SubscriberState {
    /** For each device, the latest of its messages that was delivered. */
    final NodeTable<Delivery> latest = new NodeTable<>();

    /** The delivered messages of QoS 2 for which no PUBREC was sent yet, by packet identifier. */
    final Map<Integer, Delivery> unacknowledged = new LinkedHashMap<>();
  }

  private final MqttSetup setup;
  private final DeliveryHistory history;
  private final NodeTable<SubscriberState> subscribers = new NodeTable<>();

  /** The positions of the deliveries that may happen more than once. */
  private final BitSet mayRepeat = new BitSet();

  private final Check noLoss = new NoLoss();
  private final Check noDuplicates =
      new Check(
          "mqtt/no-duplicates",
          "Only a resend at QoS 1 may duplicate a message. Applications that use QoS 0 or 2 do not deduplicate, so they would act twice.");
  private final Check inOrder =
      new Check(
          "mqtt/in-order",
          "A subscriber must get what a device published, in that order. Otherwise an old reading can replace a newer one.");
  private long deliveries;

  private DeliveryInvariants(MqttSetup setup) {
    this.setup = setup;
    this.history = new DeliveryHistory(setup);
  }

  public static List<Invariant> all(MqttSetup setup) {
    DeliveryInvariants shared = new DeliveryInvariants(setup);
    return List.of(shared.noLoss, shared.noDuplicates, shared.inOrder);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return OBSERVED;
  }

  @Override
  public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case PacketSent sent -> sent(sent, node);
      case Delivered delivered -> {
        return delivered(delivered, node, verdicts);
      }
      case Published(ApplicationMessage message) -> history.published(message, verdicts.sighting());
      case PublishCompleted(ApplicationMessage message) -> history.completed(message, node);
      case Subscribed() -> history.subscribed(node);
      case Closed closed -> history.disconnected(node, verdicts.sighting().time());
      case Crashed() -> crashed(node, verdicts.sighting().time());
      default -> {}
    }
    return false;
  }

  private void sent(PacketSent sent, NodeId node) {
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

  private boolean delivered(Delivered fact, NodeId node, Verdicts verdicts) {
    deliveries++;
    String payload = fact.message().payload();
    Delivery delivery = history.delivered(fact.message(), node);
    if (delivery == null || !messageOf(delivery).equals(fact.message())) {
      return inOrder.fail(
          node + " delivered " + payload + ", which nobody published", verdicts.sighting());
    }
    SubscriberState subscriber = subscriber(node);
    if (setup.config().deliveryQos() == 2) {
      subscriber.unacknowledged.put(fact.packetId(), delivery);
    }
    if (delivery.copies() > 1) {
      return !mayRepeat.get(delivery.position)
          && noDuplicates.fail(
              node + " delivered " + payload + " twice, although nobody resent it at QoS 1",
              delivery.published,
              verdicts.sighting());
    }
    Delivery latest = subscriber.latest.get(delivery.published.node());
    if (latest == null || latest.position < delivery.position) {
      subscriber.latest.put(delivery.published.node(), delivery);
      return false;
    }
    // A resent copy comes after later messages, and is the first to arrive if the original was
    // lost.
    boolean mayBeLate = mayRepeat.get(delivery.position) && !delivery.isGuaranteed();
    return !mayBeLate
        && inOrder.fail(
            node
                + " delivered "
                + payload
                + " after "
                + messageOf(latest).payload()
                + ", which was published later",
            delivery.published,
            verdicts.sighting());
  }

  private SubscriberState subscriber(NodeId node) {
    return subscribers.computeIfAbsent(node, any -> new SubscriberState());
  }

  private static ApplicationMessage messageOf(Delivery delivery) {
    return ((Published) delivery.published.fact()).message();
  }

  private Optional<NodeId> absentSubscriber() {
    return setup.subscribers().stream().filter(node -> !history.isReceiving(node)).findFirst();
  }

  @Override
  public boolean isQuiescent() {
    return absentSubscriber().isEmpty() && history.firstOutstanding().isEmpty();
  }

  private class Check extends NamedInvariant implements SharedInvariant {
    private List<Sighting> evidence = List.of();
    private String problem = "";

    Check(String name, String reason) {
      super(name, reason, OBSERVED);
    }

    /** Keeps a violation for {@link #on}, and returns true. */
    boolean fail(String message, Sighting... facts) {
      problem = message;
      evidence = List.of(facts);
      return true;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (!evidence.isEmpty()) {
        verdicts.violated(evidence, "%s", problem);
        evidence = List.of();
      }
    }

    @Override
    public SharedChecker checker() {
      return DeliveryInvariants.this;
    }

    @Override
    public long evaluations() {
      return deliveries;
    }

    @Override
    public Optional<Claim> claim(Fact fact, NodeId node) {
      return switch (fact) {
        case Published(ApplicationMessage message) ->
            Optional.of(new Claim("message " + message.payload(), "published"));
        case PublishCompleted(ApplicationMessage message) ->
            Optional.of(new Claim("message " + message.payload(), "completed"));
        case Delivered delivered ->
            Optional.of(new Claim("message " + delivered.message().payload(), "delivered"));
        default -> Optional.empty();
      };
    }
  }

  private final class NoLoss extends Check {
    NoLoss() {
      super(
          "mqtt/no-loss",
          "A device discards a message once its publication is complete. Only the end of a session, or a broken connection at QoS 0, may lose it.");
    }

    @Override
    public boolean judgesRest() {
      return true;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      history
          .firstOutstanding()
          .ifPresentOrElse(
              lost ->
                  verdicts.violated(
                      List.of(lost.published),
                      "%s never got %s, although it was subscribed and %s completed the publication",
                      lost.subscriber,
                      messageOf(lost).payload(),
                      lost.published.node()),
              () ->
                  absentSubscriber()
                      .ifPresent(node ->
                          verdicts.violated(
                              List.of(),
                              "%s did not connect and subscribe after the faults ended",
                              node)));
    }
  }
}
