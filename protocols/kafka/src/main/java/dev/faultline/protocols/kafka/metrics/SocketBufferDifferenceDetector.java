package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.kafka.KafkaFact.BytesCarried;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Names the connection that carried the most in a round trip, if Kafka's default socket buffers
 * allow less. The simulated TCP has no window.
 */
final class SocketBufferDifferenceDetector {
  /** Who opens a connection, with the smaller of its two buffers and the settings of both. */
  private enum Role {
    PRODUCER("producer", 102_400, "send.buffer.bytes and socket.receive.buffer.bytes"),
    FOLLOWER(
        "follower", 65_536, "replica.socket.receive.buffer.bytes and socket.send.buffer.bytes"),
    CONSUMER("consumer", 65_536, "receive.buffer.bytes and socket.send.buffer.bytes");

    final String noun;
    final long windowBytes;
    final String settings;

    Role(String noun, long windowBytes, String settings) {
      this.noun = noun;
      this.windowBytes = windowBytes;
      this.settings = settings;
    }
  }

  private record Link(NodeId client, NodeId broker) {}

  private final ClusterLayout layout;
  private final RunConditions conditions;
  private final Map<Link, Long> longestRoundTrips = new HashMap<>();
  private double mostWindows = 1;
  private Optional<Diagnostic> worst = Optional.empty();

  SocketBufferDifferenceDetector(ClusterLayout layout, RunConditions conditions) {
    this.layout = layout;
    this.conditions = conditions;
  }

  void on(Fact fact, NodeId node) {
    if (!(fact instanceof BytesCarried carried)) {
      return;
    }
    // Responses also wait for replicas, records and bandwidth, and faults do not last all the time.
    long roundTrip =
        Math.min(
            carried.fastestResponseNanos(),
            longestRoundTrips.computeIfAbsent(
                new Link(node, carried.broker()),
                link -> conditions.longestRoundTripNanos(link.client(), link.broker())));
    // The first response of an interval left up to a round trip before it.
    double bytes = (double) carried.bytes() * roundTrip / (BytesCarried.INTERVAL_NANOS + roundTrip);
    Role role =
        carried.isProduced()
            ? Role.PRODUCER
            : layout.brokers().contains(node) ? Role.FOLLOWER : Role.CONSUMER;
    if (bytes / role.windowBytes > mostWindows) {
      mostWindows = bytes / role.windowBytes;
      worst =
          Optional.of(
              KafkaDiagnostics.SOCKET_BUFFERS.of(
                  "connections have no TCP window: that of "
                      + role.noun
                      + " "
                      + node
                      + " to "
                      + carried.broker()
                      + " carried at least "
                      + MetricUnit.BYTES.format(bytes)
                      + " per round trip of "
                      + NumberFormats.scaledDuration(roundTrip)
                      + "; with Kafka's default "
                      + role.settings
                      + " it carries about "
                      + MetricUnit.BYTES.format((double) role.windowBytes)));
    }
  }

  Optional<Diagnostic> worst() {
    return worst;
  }
}
