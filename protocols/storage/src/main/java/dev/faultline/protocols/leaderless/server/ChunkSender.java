package dev.faultline.protocols.leaderless.server;

import dev.faultline.network.Bandwidth;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.leaderless.QuorumFact.ChunkSent;
import dev.faultline.protocols.leaderless.QuorumMessage.Chunk;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends rows in chunks under a throttle, and repeats each chunk until it is acknowledged. */
final class ChunkSender {
  private static final long CHUNK_BYTES = 64 * 1024;

  /** The most unacknowledged chunks for one receiver. */
  private static final int WINDOW = 64;

  private record Transfer(Chunk chunk, Consumer<List<KeyedRow>> delivered) {}

  /** The chunks for one receiver. */
  private static final class Lane {
    final Map<Dot, Transfer> unacknowledged = new HashMap<>();
    final Deque<Dot> waiting = new ArrayDeque<>();

    boolean isReady() {
      return !waiting.isEmpty() && unacknowledged.size() - waiting.size() < WINDOW;
    }
  }

  private record InFlight(NodeId to, Dot id) {}

  private final ServerContext server;
  private final Supplier<Bandwidth> rate;
  private final SequencedMap<NodeId, Lane> lanes = new LinkedHashMap<>();
  private final Timer throttle;
  private final TimerQueue<InFlight> retries;

  ChunkSender(ServerContext server, String name, Supplier<Bandwidth> rate) {
    this.server = server;
    this.rate = rate;
    this.throttle = server.context.timer(name + " throttle", this::sendNext);
    this.retries = new TimerQueue<>(server.context, name + " retry", this::retry);
  }

  /** Queues rows; {@code delivered} gets those of each chunk when it is acknowledged. */
  void send(NodeId to, RowOrigin origin, List<KeyedRow> rows, Consumer<List<KeyedRow>> delivered) {
    int first = 0;
    long bytes = 0;
    for (int end = 1; end <= rows.size(); end++) {
      bytes += server.setup.bytes(rows.get(end - 1).row());
      if (bytes >= CHUNK_BYTES || end == rows.size()) {
        Chunk chunk =
            new Chunk(
                server.nextId(), server.ring().state(), origin, rows.subList(first, end), bytes);
        Lane lane = lanes.computeIfAbsent(to, receiver -> new Lane());
        lane.unacknowledged.put(chunk.id(), new Transfer(chunk, delivered));
        lane.waiting.add(chunk.id());
        first = end;
        bytes = 0;
      }
    }
    sendNext();
  }

  boolean isSendingTo(NodeId node) {
    return lanes.containsKey(node);
  }

  void cancel(NodeId to) {
    lanes.remove(to);
  }

  void cancelAll() {
    lanes.clear();
  }

  void onAck(NodeId from, Dot id) {
    Lane lane = lanes.get(from);
    if (lane == null) {
      return;
    }
    Transfer transfer = lane.unacknowledged.remove(id);
    if (transfer == null) {
      return;
    }
    InFlight sent = new InFlight(from, id);
    if (retries.isSet(sent)) {
      retries.cancel(sent);
    } else {
      lane.waiting.remove(id);
    }
    if (lane.unacknowledged.isEmpty()) {
      lanes.remove(from);
    }
    transfer.delivered().accept(transfer.chunk().rows());
    sendNext();
  }

  private void retry(InFlight sent) {
    Lane lane = lanes.get(sent.to());
    if (lane != null && lane.unacknowledged.containsKey(sent.id())) {
      lane.waiting.add(sent.id());
      sendNext();
    }
  }

  /** Serves the receivers in turn. */
  private void sendNext() {
    if (!throttle.isRunning()) {
      lanes.entrySet().stream()
          .filter(entry -> entry.getValue().isReady())
          .findFirst()
          .ifPresent(entry -> transmit(entry.getKey(), entry.getValue()));
    }
  }

  private void transmit(NodeId to, Lane lane) {
    Chunk chunk = Objects.requireNonNull(lane.unacknowledged.get(lane.waiting.remove())).chunk();
    lanes.putLast(to, lane);
    server.context.report(new ChunkSent(to, chunk.source(), chunk.bytes()));
    server.context.send(to, chunk);
    retries.set(new InFlight(to, chunk.id()), server.config.server().writeRequestTimeout());
    throttle.restart(rate.get().nanos(chunk.bytes()));
  }
}
