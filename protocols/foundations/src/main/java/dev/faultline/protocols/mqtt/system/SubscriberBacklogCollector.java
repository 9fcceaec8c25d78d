package dev.faultline.protocols.mqtt.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.mqtt.MqttDiagnostics;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import dev.faultline.values.NumberFormats;
import java.util.List;

/**
 * Says when a connected subscriber at QoS 0 fell so far behind that Mosquitto's {@code
 * packet__queue} would drop messages. The simulated connections have no window, so none is dropped.
 */
final class SubscriberBacklogCollector implements DiagnosticCollector {
  private static final class Backlog {
    int messages;
  }

  private final MqttSetup setup;
  private final NodeIdMap<Backlog> backlogs = new NodeIdMap<>();
  private int longest;

  SubscriberBacklogCollector(MqttSetup setup) {
    this.setup = setup;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(PacketSent.class, Delivered.class, Connected.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case PacketSent sent when sent.packet() instanceof Publish && node.equals(setup.broker()) ->
          backlog(sent.peer()).messages++;
      // What never arrives is lost with its connection, here as in Mosquitto.
      case Delivered delivered -> longest = Math.max(longest, backlog(node).messages--);
      case Connected opened when node.equals(setup.broker()) -> backlog(opened.peer()).messages = 0;
      default -> {}
    }
  }

  private Backlog backlog(NodeId subscriber) {
    return backlogs.computeIfAbsent(subscriber, first -> new Backlog());
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    int limit = setup.config().mosquitto().maxQueued();
    if (longest <= limit) {
      return List.of();
    }
    String text =
        "a subscriber was "
            + NumberFormats.count(longest, "message")
            + " behind at QoS 0; Mosquitto 2.0.16 and later drops those beyond its socket buffers and max_queued_messages ("
            + limit
            + "), so it loses more and delays less";
    return List.of(MqttDiagnostics.SLOW_SUBSCRIBER.of(text));
  }
}
