package dev.faultline.protocols.kafka.rpc;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connect;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connected;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.RequestFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Reset;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.ResponseFrame;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** The client's end of the connection to one server. It reconnects when it is next needed. */
public final class ClientConnection {
  /** Linux retransmits an unanswered SYN after a second, and then doubles the interval. */
  private static final long SYN_INTERVAL_NANOS = 1_000_000_000;

  private enum State {
    DISCONNECTED,
    CONNECTING,
    READY
  }

  private final Context<KafkaMessage> context;
  private final NodeId peer;
  private final NetworkClient.Settings settings;
  private final NetworkClient.Listener listener;
  private final Timer requestTimer;
  private final Timer connectTimer;
  private final SendBuffer sendBuffer;
  private final Deque<Call> calls = new ArrayDeque<>();
  private final ThroughputMeter throughput;

  private State state = State.DISCONNECTED;

  /** The id of the attempt to connect, and then of the connection. */
  private long id;

  private int nextCorrelationId;
  private int failures;
  private long connectAt;
  private long timerDeadline;
  private int failedSetups;
  private long setupDeadline;
  private long synIntervalNanos;
  private boolean isBootstrap;

  ClientConnection(
      Context<KafkaMessage> context,
      NodeId peer,
      NetworkClient.Settings settings,
      NetworkClient.Listener listener) {
    this.context = context;
    this.peer = peer;
    this.settings = settings;
    this.listener = listener;
    this.requestTimer = context.timer("request timeout", this::expire);
    this.connectTimer = context.timer("connect", this::sendConnect);
    this.sendBuffer = new SendBuffer(context, this::close);
    this.connectAt = context.nanoTime();
    this.throughput = new ThroughputMeter(context, peer);
  }

  public boolean isReady() {
    return state == State.READY;
  }

  /** Returns whether it is being established, and no longer waits for the reconnect backoff. */
  public boolean isConnecting() {
    return state == State.CONNECTING && context.nanoTime() - connectAt >= 0;
  }

  /** Stands for the separate connection to a bootstrap server, until it is used again. */
  public void markAsBootstrap() {
    isBootstrap = true;
  }

  public boolean isBootstrap() {
    return isBootstrap;
  }

  public int inFlight() {
    return calls.size();
  }

  /** Returns how often the connection has failed since it was last established. */
  public int failures() {
    return failures;
  }

  /** Starts to connect, after the reconnect backoff, unless that has been done. */
  public void connect() {
    if (state == State.DISCONNECTED) {
      state = State.CONNECTING;
      id = context.random().nextLong();
      long wait = Math.max(0, connectAt - context.nanoTime());
      connectAt = context.nanoTime() + wait;
      setupDeadline = connectAt + setupTimeoutNanos();
      synIntervalNanos = SYN_INTERVAL_NANOS;
      connectTimer.restart(wait);
    }
  }

  /** KIP-601: the timeout doubles with each attempt that fails, even if it is refused at once. */
  private long setupTimeoutNanos() {
    return settings.setupTimeout().nanos(failedSetups, context.random());
  }

  private void sendConnect() {
    long left = setupDeadline - context.nanoTime();
    if (left <= 0) {
      close();
    } else {
      context.send(peer, new Connect(id));
      connectTimer.restart(Math.min(left, synIntervalNanos));
      synIntervalNanos *= 2;
    }
  }

  /**
   * Sends a request once the connection is established. A timeout closes the connection.
   *
   * @param done is called once, in a later handler, with the response or {@code NETWORK_EXCEPTION}
   */
  public void send(Request request, Duration timeout, Consumer<Response> done) {
    long now = context.nanoTime();
    Call call = new Call(nextCorrelationId++, request, now, now + timeout.toNanos(), done);
    isBootstrap = false;
    calls.addLast(call);
    watch(call);
    if (isReady()) {
      transmit(call);
    } else {
      connect();
    }
  }

  /**
   * Writes a request with {@code acks=0} to an established connection. Kafka's client expects no
   * response, so nothing times out.
   *
   * @param done is called when the server has executed it, or the connection has failed
   */
  public void write(Produce request, Consumer<Response> done) {
    Call call = new Call(nextCorrelationId++, request, context.nanoTime(), Long.MAX_VALUE, done);
    isBootstrap = false;
    sendBuffer.add(call);
    transmit(call);
  }

  public SendBuffer sendBuffer() {
    return sendBuffer;
  }

  private void transmit(Call call) {
    context.send(peer, new RequestFrame(call.request(), id, call.correlationId()));
  }

  private void watch(Call call) {
    if (!requestTimer.isRunning() || call.deadline() - timerDeadline < 0) {
      timerDeadline = call.deadline();
      requestTimer.restart(call.deadline() - context.nanoTime());
    }
  }

  private void expire() {
    if (calls.stream().anyMatch(call -> call.deadline() - context.nanoTime() <= 0)) {
      close();
    } else {
      calls.forEach(this::watch);
    }
  }

  void receive(KafkaMessage message) {
    if (message instanceof ResponseFrame frame && isReady() && frame.connection() == id) {
      complete(frame);
    } else if (message instanceof Connected accepted
        && state == State.CONNECTING
        && accepted.attempt() == id) {
      state = State.READY;
      id = accepted.connection();
      failures = 0;
      failedSetups = 0;
      connectTimer.cancel();
      calls.forEach(this::transmit);
      listener.changed(peer, true);
    } else if (message instanceof Reset reset && reset.connection() == id) {
      close();
    }
  }

  private void complete(ResponseFrame frame) {
    Call call = Call.remove(calls, frame);
    if (call == null) {
      call = sendBuffer.remove(frame);
      if (call == null) {
        return;
      }
    } else if (calls.isEmpty()) {
      requestTimer.cancel();
    }
    throughput.completed(call.request(), frame.content(), call.startedAt());
    call.done().accept(frame.content());
    sendBuffer.resumeWrite();
  }

  /** Fails the open requests. The server may still receive and execute them. */
  void close() {
    if (state == State.DISCONNECTED) {
      return;
    }
    failedSetups = state == State.CONNECTING ? failedSetups + 1 : 0;
    state = State.DISCONNECTED;
    isBootstrap = false;
    connectAt = context.nanoTime() + settings.reconnect().nanos(failures++, context.random());
    nextCorrelationId = 0;
    requestTimer.cancel();
    connectTimer.cancel();
    List<Call> failed = sendBuffer.removeAll();
    failed.addAll(calls);
    calls.clear();
    failed.forEach(call -> call.done().accept(new StatusResponse(ErrorCode.NETWORK_EXCEPTION)));
    sendBuffer.resumeWrite();
    listener.changed(peer, false);
  }
}
