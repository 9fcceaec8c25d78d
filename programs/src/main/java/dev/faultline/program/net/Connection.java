package dev.faultline.program.net;

import dev.faultline.program.bridge.Vm;
import dev.faultline.program.kernel.ByteQueue;
import dev.faultline.program.kernel.Descriptor;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.kernel.Timers;
import dev.faultline.program.wire.Segment;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One end of a TCP connection: the handshake, flow control and closing (RFC 9293). */
final class Connection {

  /** When Linux gives up with the default {@code tcp_syn_retries}. */
  private static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(127);

  private static final long FIRST_SYN_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private enum State {
    SYN_SENT,
    ESTABLISHED,
    REFUSED,
    TIMED_OUT,
    RESET
  }

  final String peer;
  final int id;
  final InetSocketAddress remote;

  private final Kernel kernel;
  private final TcpStack stack;
  private final TcpSocket socket;
  private final ByteQueue received = new ByteQueue();
  private final ByteQueue unsent = new ByteQueue();
  private final int receiveWindow;
  private State state = State.SYN_SENT;
  private Timers.@Nullable Timeout retry;
  private int sendWindow;
  private int readSinceUpdate;
  private boolean isInputEnded;
  private boolean isOutputEnded;
  private boolean isFinSent;

  Connection(
      Kernel kernel,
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
    stack.send(peer, new Segment.Syn(~id, socket.local.getPort(), remote.getPort(), receiveWindow));
  }

  void accept(Segment.Syn syn) {
    sendWindow = syn.window();
    enter(State.ESTABLISHED);
    stack.send(peer, new Segment.SynAck(~id, receiveWindow));
  }

  /** Returns whether the handshake has completed, and throws if it has failed. */
  boolean isEstablished() throws ConnectException {
    return switch (state) {
      case SYN_SENT -> false;
      case ESTABLISHED, RESET -> true;
      case REFUSED -> throw new ConnectException("Connection refused");
      case TIMED_OUT -> throw new ConnectException("Connection timed out");
    };
  }

  void receive(Segment segment) {
    switch (segment) {
      case Segment.Syn retransmitted -> {}
      case Segment.SynAck ack -> {
        if (state == State.SYN_SENT) {
          sendWindow = ack.window();
          enter(State.ESTABLISHED);
        } else {
          abort();
        }
      }
      case Segment.Data data -> {
        if (socket.isClosed()) {
          abort();
        } else {
          received.write(
              ByteBuffer.wrap(data.payload().getBytes(StandardCharsets.ISO_8859_1)),
              Integer.MAX_VALUE);
        }
      }
      case Segment.WindowUpdate update -> {
        sendWindow += update.increment();
        stack.flushLater(this);
      }
      case Segment.Fin fin -> isInputEnded = true;
      case Segment.Rst reset -> enter(state == State.SYN_SENT ? State.REFUSED : State.RESET);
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
      enter(State.RESET);
    }
  }

  int available() {
    return received.size();
  }

  int read(ByteBuffer target) throws IOException {
    if (received.isEmpty()) {
      if (isInputEnded) {
        return Descriptor.EOF;
      }
      if (state == State.RESET) {
        throw Vm.connectionReset("Connection reset");
      }
      return Descriptor.WOULD_BLOCK;
    }
    int count = received.read(target, readLimit(Math.min(target.remaining(), received.size())));
    readSinceUpdate += count;
    if (readSinceUpdate >= receiveWindow / 2 && state == State.ESTABLISHED) {
      stack.send(peer, new Segment.WindowUpdate(~id, readSinceUpdate));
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
      throw new IOException("Broken pipe");
    }
    if (unsent.isEmpty()) {
      stack.flushLater(this);
    }
    return room() > 0 ? unsent.write(source, room()) : Descriptor.WOULD_BLOCK;
  }

  private int room() {
    return sendWindow + socket.bufferSize(TcpSocket.SO_SNDBUF) - unsent.size();
  }

  int readyEvents() {
    return switch (state) {
      case SYN_SENT -> 0;
      case ESTABLISHED ->
          (isInputEnded || !received.isEmpty() ? Descriptor.POLLIN : 0)
              | (isOutputEnded || room() > 0 ? Descriptor.POLLOUT : 0);
      case REFUSED, TIMED_OUT, RESET ->
          Descriptor.POLLIN | Descriptor.POLLOUT | Descriptor.POLLERR | Descriptor.POLLHUP;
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
      sendData();
      stack.send(peer, new Segment.Rst(~id));
    }
    enter(State.RESET);
  }

  void flush() {
    if (state != State.ESTABLISHED) {
      return;
    }
    sendData();
    if (isOutputEnded && unsent.isEmpty() && !isFinSent) {
      isFinSent = true;
      stack.send(peer, new Segment.Fin(~id));
    }
    if (isFinSent && socket.isClosed()) {
      stack.remove(this);
    }
  }

  private void sendData() {
    int count = Math.min(unsent.size(), sendWindow);
    if (count > 0) {
      sendWindow -= count;
      stack.send(peer, new Segment.Data(~id, unsent.take(count)));
    }
  }

  private void enter(State next) {
    state = next;
    if (retry != null) {
      retry.cancel(false);
    }
    if (next != State.ESTABLISHED) {
      stack.remove(this);
    }
    socket.changed();
  }
}
