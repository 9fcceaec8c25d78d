package dev.faultline.protocols.kafka.rpc;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connect;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connected;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.RequestFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Reset;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.ResponseFrame;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The incoming connections of a server. Each delivers its requests once and in order. */
public final class SocketServer {
  /** Executes requests. It responds to each at most once, and to every produce request. */
  public interface Handler {
    void handle(NodeId from, Request request, Consumer<Response> respond);
  }

  private final Context<KafkaMessage> context;
  private final Handler handler;
  private final Map<Long, Channel> channels = new HashMap<>();
  private boolean listening;

  public SocketServer(Context<KafkaMessage> context, Handler handler) {
    this.context = context;
    this.handler = handler;
  }

  /** Starts to accept connections. */
  public void listen() {
    listening = true;
  }

  public void accept(NodeId from, Connect connect) {
    if (listening) {
      long id = context.random().nextLong();
      channels.put(id, new Channel(from));
      context.send(from, new Connected(connect.attempt(), id));
    } else {
      context.send(from, new Reset(connect.attempt()));
    }
  }

  public void receive(NodeId from, RequestFrame frame) {
    Channel channel = channels.get(frame.connection());
    if (channel == null) {
      context.send(from, new Reset(frame.connection()));
    } else {
      channel.receive(frame);
    }
  }

  private final class Channel {
    private final NodeId peer;
    private final PriorityQueue<RequestFrame> queued =
        new PriorityQueue<>(
            (one, other) -> Integer.compare(one.correlationId(), other.correlationId()));
    private int next;

    /**
     * Kafka reads no further request until it has responded. Only producers pipeline requests; the
     * other clients open separate connections, for which one that is never muted stands here.
     */
    private boolean muted;

    Channel(NodeId peer) {
      this.peer = peer;
    }

    void receive(RequestFrame frame) {
      if (frame.correlationId() == next && !muted && queued.isEmpty()) {
        execute(frame);
      } else if (frame.correlationId() >= next) {
        queued.add(frame);
        drain();
      }
    }

    private void drain() {
      while (!muted && !queued.isEmpty() && queued.element().correlationId() <= next) {
        RequestFrame frame = queued.remove();
        if (frame.correlationId() == next) {
          execute(frame);
        }
      }
    }

    private void execute(RequestFrame frame) {
      next++;
      muted = frame.content() instanceof Produce;
      handler.handle(peer, frame.content(), response -> respond(frame, response));
    }

    private void respond(RequestFrame frame, Response response) {
      context.send(peer, new ResponseFrame(response, frame.connection(), frame.correlationId()));
      if (frame.content() instanceof Produce) {
        muted = false;
        if (!queued.isEmpty()) {
          context.defer(this::drain);
        }
      }
    }
  }
}
