package dev.faultline.program.net;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.ByteQueue;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.ProcessTimers;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.TcpSegment;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection: the handshake, flow control and closing (RFC 9293).
 *
 * <p>A kernel goes on sending after its process has ended, but this object ends with the process.
 * So it sends at once whatever a write has accepted, and the send buffer only widens the peer's
 * window.
 */
final class TcpConnection {

  /** When Linux gives up with the default {@code tcp_syn_retries}. */
  private static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(127);

  private static final long FIRST_SYN_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final String RESET_BY_PEER = "Connection reset by peer";
  private static final String NO_ANSWER = "Connection timed out";

  private enum State {
    SYN_SENT,
    SYN_RECEIVED,
    ESTABLISHED,
    REFUSED,
    TIMED_OUT,
    RESET
  }

  final String peer;
  final int id;
  final InetSocketAddress remote;
  final TcpSocket socket;

  private final SimulatedKernel kernel;
  private final TcpStack stack;
  private final ByteQueue received = new ByteQueue();
  private final ByteQueue unsent = new ByteQueue();
  private final TcpKeepalive probes;
  private int receiveWindow;
  private @Nullable TcpSocket listener;
  private State state = State.SYN_SENT;
  private ProcessTimers.@Nullable Timeout retry;
  private int sendWindow;
  private int readSinceUpdate;
  private boolean isInputEnded;
  private boolean isOutputEnded;
  private boolean isFinSent;
  private boolean isAckDue;

  /** Whether this is the accepting end, and the program has read data since it last sent some. */
  private boolean isResponseDue;

  /** Why the connection broke, until a call has reported it. */
  private @Nullable String error;

  TcpConnection(
      SimulatedKernel kernel,
      TcpStack stack,
      TcpSocket socket,
      String peer,
      int id,
      InetSocketAddress remote) {
    this.kernel = kernel;
    this.stack = stack;
    this.socket = socket;
    this.peer = peer;
    this.id = id;
    this.remote = remote;
    this.probes = new TcpKeepalive(kernel.timers(), this);
    this.receiveWindow = socket.bufferSize(TcpSocket.SO_RCVBUF);
  }

  void connect() {
    sendSyn();
    retryAfter(FIRST_SYN_RETRY_NANOS);
  }

  private void retryAfter(long delay) {
    retry =
        kernel
            .timers()
            .schedule(
                delay,
                () -> {
                  if (2 * delay > CONNECT_TIMEOUT_NANOS) {
                    enter(State.TIMED_OUT);
                  } else {
                    sendSyn();
                    retryAfter(2 * delay);
                  }
                });
  }

  private void sendSyn() {
    stack.send(
        peer, new TcpSegment.Syn(~id, socket.local.getPort(), remote.getPort(), receiveWindow));
  }

  /** Answers a SYN. The listener gets the connection only if the client still wants it then. */
  void accept(TcpSegment.Syn syn, TcpSocket listening) {
    listener = listening;
    sendWindow = syn.window();
    enter(State.SYN_RECEIVED);
    stack.send(peer, new TcpSegment.SynAck(~id, receiveWindow));
  }

  void completeHandshake() {
    if (state == State.SYN_RECEIVED && listener != null) {
      enter(State.ESTABLISHED);
      if (listener.isClosed()) {
        abort();
      } else {
        listener.backlog.add(socket);
        listener.changed();
      }
    }
  }

  /** Returns whether the handshake has completed, and throws if it has failed. */
  boolean isEstablished() throws ConnectException {
    return switch (state) {
      case SYN_SENT, SYN_RECEIVED -> false;
      case ESTABLISHED, RESET -> true;
      case REFUSED -> throw new ConnectException("Connection refused");
      case TIMED_OUT -> throw new ConnectException(NO_ANSWER);
    };
  }

  void receive(TcpSegment segment) {
    if (!(segment instanceof TcpSegment.Syn || segment instanceof TcpSegment.Rst)) {
      completeHandshake();
    }
    probes.answered();
    switch (segment) {
      case TcpSegment.Syn retransmitted -> {}
      case TcpSegment.SynAck ack -> {
        if (state == State.SYN_SENT) {
          sendWindow = ack.window();
          enter(State.ESTABLISHED);
          acknowledge();
        } else {
          abort();
        }
      }
      case TcpSegment.Data data -> {
        if (data.payload().isEmpty()) {
          acknowledge();
        } else if (socket.isClosed()) {
          abort();
        } else {
          received.write(
              ByteBuffer.wrap(data.payload().getBytes(StandardCharsets.ISO_8859_1)),
              Integer.MAX_VALUE);
        }
      }
      case TcpSegment.WindowUpdate update -> sendWindow += update.increment();
      case TcpSegment.Fin fin -> isInputEnded = true;
      case TcpSegment.Rst reset -> reset(RESET_BY_PEER);
    }
    socket.changed();
  }

  /**
   * A SYN may have gone into the broken connection of the two nodes, which is no reason to fail.
   */
  void disconnected() {
    if (state == State.SYN_SENT) {
      sendSyn();
    } else {
      reset(RESET_BY_PEER);
    }
  }

  private void reset(String reason) {
    error = isInputEnded ? null : reason;
    enter(state == State.SYN_SENT ? State.REFUSED : State.RESET);
  }

  private void acknowledge() {
    isAckDue = true;
    stack.flushLater(this);
  }

  /** Sends an empty segment, which the peer acknowledges or resets. */
  void probe() {
    stack.send(peer, new TcpSegment.Data(~id, ""));
  }

  /** Without {@code SO_OOBINLINE} the peer discards the byte, so it only tests the connection. */
  void sendUrgent() throws IOException {
    if (isOutputEnded || state != State.ESTABLISHED) {
      throw new IOException(takeError());
    }
    probe();
  }

  void timeOut() {
    abort();
    reset(NO_ANSWER);
  }

  /** Applies the socket's options. A window that was offered never shrinks. */
  void optionsChanged() {
    if (state == State.ESTABLISHED) {
      int growth = socket.bufferSize(TcpSocket.SO_RCVBUF) - receiveWindow;
      if (growth > 0) {
        receiveWindow += growth;
        stack.send(peer, new TcpSegment.WindowUpdate(~id, growth));
      }
      probes.restartKeepalive();
      socket.changed();
    }
  }

  int available() {
    return received.size();
  }

  int read(ByteBuffer target) throws IOException {
    if (received.isEmpty()) {
      if (isInputEnded) {
        return FileDescriptorTarget.EOF;
      }
      if (state == State.RESET) {
        throw takeError().equals(NO_ANSWER)
            ? new IOException(NO_ANSWER)
            : JdkInternals.connectionReset("Connection reset");
      }
      return FileDescriptorTarget.WOULD_BLOCK;
    }
    int count = received.read(target, readLimit(Math.min(target.remaining(), received.size())));
    isResponseDue = listener != null;
    readSinceUpdate += count;
    if (readSinceUpdate >= receiveWindow / 2 && state == State.ESTABLISHED) {
      stack.send(peer, new TcpSegment.WindowUpdate(~id, readSinceUpdate));
      readSinceUpdate = 0;
    }
    return count;
  }

  /** TCP keeps no message boundaries, so a read may return only a part of what was written. */
  private int readLimit(int possible) {
    SplittableRandom random = kernel.random("partial reads");
    return possible > 1 && random.nextDouble() < kernel.spec().partialReads()
        ? random.nextInt(1, possible)
        : possible;
  }

  int write(ByteBuffer source) throws IOException {
    if (isOutputEnded || state != State.ESTABLISHED) {
      throw new IOException(takeError());
    }
    if (unsent.isEmpty()) {
      stack.flushLater(this);
    }
    return room() > 0 ? unsent.write(source, room()) : FileDescriptorTarget.WOULD_BLOCK;
  }

  private String takeError() {
    String message = Objects.requireNonNullElse(error, "Broken pipe");
    error = null;
    return message;
  }

  boolean isStalled() {
    return room() <= 0;
  }

  private int room() {
    return sendWindow + socket.bufferSize(TcpSocket.SO_SNDBUF) - unsent.size();
  }

  int readyEvents() {
    return switch (state) {
      case SYN_SENT, SYN_RECEIVED -> 0;
      case ESTABLISHED ->
          (isInputEnded || !received.isEmpty() ? FileDescriptorTarget.POLLIN : 0)
              | (isOutputEnded || room() > 0 ? FileDescriptorTarget.POLLOUT : 0);
      case REFUSED, TIMED_OUT, RESET ->
          FileDescriptorTarget.POLLIN
              | FileDescriptorTarget.POLLOUT
              | FileDescriptorTarget.POLLERR
              | FileDescriptorTarget.POLLHUP;
    };
  }

  void shutdownInput() {
    isInputEnded = true;
    socket.changed();
  }

  void shutdownOutput() {
    isOutputEnded = true;
    stack.flushLater(this);
    socket.changed();
  }

  /**
   * Closing with unread data resets the connection (RFC 2525, 2.17), as does a linger time of 0.
   */
  void close() {
    isInputEnded = true;
    if (state != State.ESTABLISHED
        || !received.isEmpty()
        || socket.option(TcpSocket.SO_LINGER) == 0) {
      abort();
    } else {
      shutdownOutput();
    }
  }

  void abort() {
    if (state == State.ESTABLISHED) {
      sendPending();
      stack.send(peer, new TcpSegment.Rst(~id));
    }
    enter(State.RESET);
  }

  void flush() {
    if (state != State.ESTABLISHED) {
      return;
    }
    boolean hasWritten = !unsent.isEmpty();
    sendPending();
    if (socket.isClosed()) {
      probes.stop();
      stack.remove(this);
    } else if (hasWritten && isStalled()) {
      probes.watchWindow();
    }
  }

  private void sendPending() {
    if (!unsent.isEmpty()) {
      sendWindow -= unsent.size();
      TcpSegment.Data data = new TcpSegment.Data(~id, unsent.take(unsent.size()));
      if (isResponseDue) {
        isResponseDue = false;
        stack.respond(peer, data, socket.local.getPort());
      } else {
        stack.send(peer, data);
      }
    } else if (isAckDue) {
      stack.send(peer, new TcpSegment.WindowUpdate(~id, 0));
    }
    isAckDue = false;
    if (isOutputEnded && !isFinSent) {
      isFinSent = true;
      stack.send(peer, new TcpSegment.Fin(~id));
    }
  }

  private void enter(State next) {
    state = next;
    if (retry != null) {
      retry.cancel(false);
    }
    if (next == State.ESTABLISHED) {
      probes.restartKeepalive();
    } else if (next != State.SYN_RECEIVED) {
      probes.stop();
      stack.remove(this);
    }
    socket.changed();
  }
}
