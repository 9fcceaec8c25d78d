package dev.faultline.program.net;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.trace.CallSite.Call;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A TCP socket: unconnected, listening, or one end of a {@link TcpConnection}. */
final class TcpSocket extends InetSocket {

  static final String SO_LINGER = "1/13";
  static final String SO_KEEPALIVE = "1/9";
  static final String TCP_KEEPIDLE = "6/4";
  static final String TCP_KEEPINTVL = "6/5";
  static final String TCP_KEEPCNT = "6/6";
  static final String TCP_QUICKACK = "6/12";

  private static final int DEFAULT_BUFFER = 131_072;
  private static final int MIN_BUFFER = 2_048;

  private static final Map<String, Integer> DEFAULTS =
      Map.ofEntries(
          Map.entry(SO_SNDBUF, DEFAULT_BUFFER),
          Map.entry(SO_RCVBUF, DEFAULT_BUFFER),
          Map.entry(SO_LINGER, -1),
          Map.entry(TCP_KEEPIDLE, 7200),
          Map.entry(TCP_KEEPINTVL, 75),
          Map.entry(TCP_KEEPCNT, 9),
          Map.entry(TCP_QUICKACK, 1));

  final Deque<TcpSocket> backlog = new ArrayDeque<>();
  @Nullable TcpConnection connection;
  boolean isListening;

  private final SimulatedKernel kernel;
  private final TcpStack stack;

  TcpSocket(SimulatedKernel kernel, TcpStack stack) {
    super(kernel, DEFAULTS);
    this.kernel = kernel;
    this.stack = stack;
  }

  @Override
  void bind(InetAddress address, int port) throws BindException {
    stack.bind(this, address, port);
  }

  @Override
  void setOption(String name, int value) {
    options.put(name, value);
    if (connection != null) {
      connection.optionsChanged();
    }
  }

  @Override
  boolean allowsAddressReuse() {
    return super.allowsAddressReuse() && !isListening;
  }

  int bufferSize(String name) {
    return Math.clamp(option(name), MIN_BUFFER, MAX_BUFFER);
  }

  TcpSocket newAccepted(InetSocketAddress address) {
    TcpSocket accepted = new TcpSocket(kernel, stack);
    accepted.options.putAll(options);
    accepted.local = address;
    return accepted;
  }

  TcpConnection connected() throws SocketException {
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
    kernel.callSites().before(Call.SEND);
    int count = connected().write(source);
    if (count > 0) {
      kernel.callSites().after(Call.SEND);
    }
    return count;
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
