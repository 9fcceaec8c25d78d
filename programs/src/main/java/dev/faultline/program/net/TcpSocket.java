package dev.faultline.program.net;

import dev.faultline.program.kernel.Descriptor;
import dev.faultline.program.kernel.Kernel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A TCP socket: unconnected, listening, or one end of a {@link Connection}. */
final class TcpSocket extends Descriptor {

  // The options of level SOL_SOCKET that have an effect.
  static final String SO_SNDBUF = "1/7";
  static final String SO_RCVBUF = "1/8";
  static final String SO_LINGER = "1/13";

  private static final int DEFAULT_BUFFER = 131_072;
  private static final int MIN_BUFFER = 2_048;
  private static final int MAX_BUFFER = 1 << 22;

  /** The socket options, by level and name. */
  final Map<String, Integer> options =
      new HashMap<>(Map.of(SO_SNDBUF, DEFAULT_BUFFER, SO_RCVBUF, DEFAULT_BUFFER, SO_LINGER, -1));

  final Deque<TcpSocket> backlog = new ArrayDeque<>();
  InetSocketAddress local = new InetSocketAddress(0);
  @Nullable Connection connection;
  boolean isListening;

  private final Kernel kernel;
  private final TcpStack stack;

  TcpSocket(Kernel kernel, TcpStack stack) {
    super(kernel);
    this.kernel = kernel;
    this.stack = stack;
  }

  int option(String name) {
    return options.getOrDefault(name, 0);
  }

  int bufferSize(String name) {
    return Math.clamp(option(name), MIN_BUFFER, MAX_BUFFER);
  }

  boolean covers(InetAddress address) {
    return local.getAddress().isAnyLocalAddress() || local.getAddress().equals(address);
  }

  TcpSocket newAccepted(InetSocketAddress address) {
    TcpSocket accepted = new TcpSocket(kernel, stack);
    accepted.options.putAll(options);
    accepted.local = address;
    backlog.add(accepted);
    changed();
    return accepted;
  }

  Connection connected() throws SocketException {
    if (connection == null) {
      throw new SocketException("Transport endpoint is not connected");
    }
    return connection;
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    return connected().read(target);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    return connected().write(source);
  }

  @Override
  protected int readyEvents() {
    if (connection != null) {
      return connection.readyEvents();
    }
    return backlog.isEmpty() ? 0 : POLLIN;
  }

  @Override
  protected void release() {
    stack.unbind(this);
    for (TcpSocket unaccepted : backlog) {
      Objects.requireNonNull(unaccepted.connection).abort();
    }
    backlog.clear();
    if (connection != null) {
      connection.close();
    }
  }
}
