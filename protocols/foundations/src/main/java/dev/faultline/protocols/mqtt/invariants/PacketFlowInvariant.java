package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.PacketReceived;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.SavedAtShutdown;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet;
import dev.faultline.protocols.mqtt.Packet.DeliveryPacket;
import dev.faultline.protocols.mqtt.Packet.PubAck;
import dev.faultline.protocols.mqtt.Packet.PubComp;
import dev.faultline.protocols.mqtt.Packet.PubRec;
import dev.faultline.protocols.mqtt.Packet.PubRel;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Each end of a session sends only the packets that sections 4.3 and 4.4 call for. */
public final class PacketFlowInvariant extends NamedInvariant {
  /** The latest use of one packet identifier by a sender. */
  private static final class Exchange {
    final ApplicationMessage message;

    /** The connection on which its last packet was sent. */
    int connection;

    boolean hasPubRec;
    boolean isReleased;
    boolean isAcknowledged;

    Exchange(ApplicationMessage message, int connection) {
      this.message = message;
      this.connection = connection;
    }
  }

  private static final class End {
    /** By packet identifier; never iterated. */
    final Map<Integer, Exchange> exchanges = new HashMap<>();

    /** The acknowledgements that it has to send on this connection, in order (4.6). */
    final Deque<Packet> due = new ArrayDeque<>();

    @Nullable ApplicationMessage lastAcknowledged;
    int connection;
    int inFlight;

    /** At the broker: how often it had lost sessions when this connection was opened. */
    int sessionLosses;

    void forgetExchanges() {
      exchanges.clear();
      inFlight = 0;
    }
  }

  private final MqttSetup setup;
  private final ConnectionStateTracker<End> ends;
  private final SessionLossDetector sessionLoss;
  private int sessionLosses;
  private int brokerMaxInflight;

  public PacketFlowInvariant(MqttSetup setup) {
    super(
        "mqtt/packet-flow",
        "The receiver knows a message only by its packet identifier. A packet at the wrong step of the exchange can lose or duplicate a message.",
        List.of(
            PacketSent.class,
            PacketReceived.class,
            PublishCompleted.class,
            Connected.class,
            BrokerStarted.class,
            SavedAtShutdown.class,
            Crashed.class,
            Wiped.class));
    this.setup = setup;
    this.sessionLoss = new SessionLossDetector(setup.config());
    this.brokerMaxInflight = setup.config().maxInflight();
    this.ends = new ConnectionStateTracker<>(setup.broker(), client -> new End());
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    ViolationMessage problem = null;
    switch (fact) {
      case PacketSent(NodeId peer, Packet packet) ->
          problem = sent(ends.of(node, peer), packet, node);
      case PacketReceived received -> received(ends.of(node, received.peer()), received.packet());
      case PublishCompleted(ApplicationMessage message) -> {
        if (setup.config().qos() > 0
            && !message.equals(ends.of(node, setup.broker()).lastAcknowledged)) {
          problem =
              ViolationMessage.of(
                  "reported a QoS 1 or 2 publication as complete before it had received PUBACK or PUBCOMP");
        }
      }
      case Connected connected ->
          problem = connected(ends.of(node, connected.peer()), connected.sessionPresent(), node);
      default -> {
        if (node.equals(setup.broker())) {
          onBrokerLifecycle(fact);
        }
      }
    }
    if (problem != null) {
      verdicts.violated(List.of(verdicts.sighting()), problem.withPrefix(node + " "));
    }
  }

  private void onBrokerLifecycle(Fact fact) {
    if (fact instanceof BrokerStarted()) {
      brokerMaxInflight = setup.config().brokerMaxInflight();
    }
    sessionLosses += sessionLoss.isLoss(fact) ? 1 : 0;
  }

  private @Nullable ViolationMessage connected(End end, boolean sessionPresent, NodeId node) {
    end.connection++;
    end.due.clear();
    if (sessionLosses > 0 && !node.equals(setup.broker())) {
      return null; // The client continues its exchanges, whatever the broker has kept.
    }
    if (end.sessionLosses < sessionLosses) {
      end.sessionLosses = sessionLosses;
      end.forgetExchanges();
    }
    if (sessionPresent) {
      return setup.config().cleanSession()
          ? ViolationMessage.of(
              "resumed an earlier session, although 'cleanSession' requires a new one")
          : null;
    }
    end.forgetExchanges();
    // The broker may lose a session in a crash before its CONNACK, so only clients can tell.
    boolean wasPromised =
        !setup.config().cleanSession() && end.connection > 1 && !node.equals(setup.broker());
    return wasPromised
        ? ViolationMessage.of("found that the broker had lost its persistent session")
        : null;
  }

  private @Nullable ViolationMessage sent(End end, Packet packet, NodeId node) {
    return switch (packet) {
      case Publish publish -> sentPublish(end, publish, node);
      case PubRel(int id) -> sentRelease(end, end.exchanges.get(id));
      case DeliveryPacket acknowledgement ->
          acknowledgement.equals(end.due.poll())
              ? null
              : ViolationMessage.of(
                  "sent an acknowledgement for a packet that is not the oldest one awaiting acknowledgement");
      default -> null;
    };
  }

  private @Nullable ViolationMessage sentPublish(End end, Publish publish, NodeId node) {
    int qos = node.equals(setup.broker()) ? setup.config().deliveryQos() : setup.config().qos();
    if (publish.qos() != qos) {
      return ViolationMessage.of("sent PUBLISH at QoS %s instead of %s", publish.qos(), qos);
    } else if (qos == 0) {
      return null;
    }
    Exchange earlier = end.exchanges.get(publish.packetId());
    if (earlier != null
        && earlier.isReleased
        && earlier.message.equals(publish.message())
        && !earlier.isAcknowledged) {
      return ViolationMessage.of("sent PUBLISH again after PUBREL");
    }
    end.exchanges.put(publish.packetId(), new Exchange(publish.message(), end.connection));
    if (earlier == null || earlier.isAcknowledged) {
      return ++end.inFlight
              > (node.equals(setup.broker()) ? brokerMaxInflight : setup.config().maxInflight())
          ? ViolationMessage.of(
              "has more unacknowledged messages in flight than 'maxInflight' allows")
          : null;
    } else if (!earlier.message.equals(publish.message())) {
      return ViolationMessage.of("reused the packet identifier of an unacknowledged message");
    } else if (earlier.connection == end.connection) {
      return ViolationMessage.of("sent PUBLISH again on the same connection");
    }
    return publish.dup() ? null : ViolationMessage.of("sent PUBLISH again without DUP");
  }

  private static @Nullable ViolationMessage sentRelease(End end, @Nullable Exchange exchange) {
    if (exchange == null && end.sessionLosses > 0) {
      return null; // The broker continues an exchange from its last save.
    }
    if (exchange == null || !exchange.hasPubRec) {
      return ViolationMessage.of("sent PUBREL before it had PUBREC");
    }
    boolean isRepeated = exchange.isReleased && exchange.connection == end.connection;
    exchange.isReleased = true;
    exchange.connection = end.connection;
    return isRepeated ? ViolationMessage.of("sent PUBREL again on the same connection") : null;
  }

  private static void received(End end, Packet packet) {
    switch (packet) {
      case Publish publish -> {
        if (publish.qos() > 0) {
          end.due.add(
              publish.qos() == 1 ? new PubAck(publish.packetId()) : new PubRec(publish.packetId()));
        }
      }
      case PubRel(int id) -> end.due.add(new PubComp(id));
      case PubRec(int id) -> {
        Exchange exchange = end.exchanges.get(id);
        if (exchange != null) {
          exchange.hasPubRec = true;
        }
      }
      case PubAck(int id) -> acknowledged(end, id);
      case PubComp(int id) -> acknowledged(end, id);
      default -> {}
    }
  }

  private static void acknowledged(End end, int packetId) {
    Exchange exchange = end.exchanges.get(packetId);
    if (exchange != null) {
      // A crash can make the sender forget PUBCOMP, and then it gets another.
      end.inFlight -= exchange.isAcknowledged ? 0 : 1;
      exchange.isAcknowledged = true;
      end.lastAcknowledged = exchange.message;
    }
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof PacketSent
            || fact instanceof PacketReceived
            || fact instanceof PublishCompleted
            || fact instanceof Connected
        ? Optional.of(new FactAssertion("the packets of " + node, fact.describe()))
        : Optional.empty();
  }
}
