package dev.faultline.family.programs.traffic;

import dev.faultline.execution.TrafficDecoderPlugin;
import dev.faultline.program.wire.ProcessOutputAction.LockWait;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Assigns the segments of a run to their connections, which it numbers from 1. */
final class TcpDecoder implements TrafficDecoderPlugin.Decoder {
  private final UnaryOperator<String> redaction;
  private final Map<Key, Connection> connections = new HashMap<>();
  private final Map<NodeId, Map<String, Transaction>> preparedByServer = new HashMap<>();
  private int opened;

  /** The socket is that of the server. */
  private record Key(NodeId client, NodeId server, int socket) {}

  TcpDecoder(UnaryOperator<String> redaction) {
    this.redaction = redaction;
  }

  @Override
  public Optional<DecodedSegment> sent(long time, NodeId from, NodeId to, Object message) {
    if (!(message instanceof TcpSegment segment)) {
      return Optional.empty();
    }
    Key key = new Key(from.machine(), to.machine(), segment.socket());
    if (segment instanceof TcpSegment.Syn) {
      connections.put(
          key,
          new Connection(
              new Transcript(++opened, from, to, redaction),
              preparedByServer.computeIfAbsent(key.server(), server -> new HashMap<>())));
      return Optional.empty();
    }
    boolean isFromClient = connections.containsKey(key);
    if (!isFromClient) {
      key = new Key(to.machine(), from.machine(), ~segment.socket());
    }
    Connection connection = connections.get(key);
    if (connection == null) {
      return Optional.empty();
    }
    Optional<DecodedSegment> decoded = connection.decode(time, isFromClient, segment);
    if (connection.isFinished()) {
      connections.remove(key);
    }
    return decoded;
  }

  @Override
  public void arrived(long time, DecodedSegment segment) {
    if (segment instanceof TrafficSegment traffic) {
      traffic
          .exchanges()
          .forEach(
              traffic.isFromClient()
                  ? exchange -> exchange.arrived(time)
                  : Exchange::answerArrived);
    }
  }

  @Override
  public void reported(long time, NodeId node, Fact fact) {
    if (fact instanceof LockWait(String peer, int socket, boolean isWaiting)) {
      Connection connection = connections.get(new Key(NodeId.of(peer).machine(), node, socket));
      if (connection != null) {
        connection.lockWait(time, isWaiting);
      }
    }
  }

  @Override
  public void terminated(long time, NodeId node) {
    connections.forEach((key, connection) -> {
      if (key.server().equals(node)) {
        connection.lockWait(time, false);
      }
    });
  }
}
