package dev.faultline.program.net;

import dev.faultline.program.kernel.CallSiteMonitor;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.trace.CallSite.Call;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A UDP socket, with its queue of received datagrams; see udp(7). */
final class UdpSocket extends InetSocket {

  static final String SO_BROADCAST = "1/6";
  static final String IP_MTU_DISCOVER = "0/10";
  static final String IP_MULTICAST_IF = "0/32";
  static final String IP_MULTICAST_TTL = "0/33";
  static final String IP_MULTICAST_LOOP = "0/34";

  // Sizes as the JDK reports them. The kernel allows twice as much, to cover its own overhead.
  private static final int DEFAULT_BUFFER = 106_496;
  private static final int MIN_RECEIVE_BUFFER = 1_152;
  private static final int MIN_SEND_BUFFER = 2_304;

  /** About what Linux charges to the receive buffer for a datagram besides its payload. */
  private static final int DATAGRAM_OVERHEAD = 832;

  private static final Map<String, Integer> DEFAULTS =
      Map.ofEntries(
          Map.entry(SO_SNDBUF, DEFAULT_BUFFER),
          Map.entry(SO_RCVBUF, DEFAULT_BUFFER),
          Map.entry(IP_MULTICAST_TTL, 1),
          Map.entry(IP_MULTICAST_LOOP, 1));

  /** A datagram in the receive buffer; the payload has one character for each byte. */
  record Received(InetSocketAddress source, String payload) {

    /** Copies as much as fits, and returns how much that was. */
    int copyTo(ByteBuffer target) {
      int count = Math.min(payload.length(), target.remaining());
      target.put(payload.getBytes(StandardCharsets.ISO_8859_1), 0, count);
      return count;
    }

    private int cost() {
      return payload.length() + DATAGRAM_OVERHEAD;
    }
  }

  final MulticastMemberships memberships = new MulticastMemberships();

  private final CallSiteMonitor calls;
  private final UdpStack stack;
  private final Deque<Received> queue = new ArrayDeque<>();
  private int queuedBytes;
  private @Nullable InetSocketAddress remote;
  private InetSocketAddress localUnlessConnected = local;
  private boolean isPortUnreachable;

  UdpSocket(SimulatedKernel kernel, UdpStack stack) {
    super(kernel, DEFAULTS);
    this.calls = kernel.callSites();
    this.stack = stack;
  }

  @Override
  void bind(InetAddress address, int port) throws BindException {
    stack.bind(this, address, port);
    localUnlessConnected = local;
  }

  @Override
  void setOption(String name, int value) {
    options.put(
        name,
        switch (name) {
          case SO_RCVBUF -> Math.clamp(value, MIN_RECEIVE_BUFFER, MAX_BUFFER);
          case SO_SNDBUF -> Math.clamp(value, MIN_SEND_BUFFER, MAX_BUFFER);
          default -> value;
        });
  }

  /** Fixes the peer, and with it the local address if that was the wildcard. */
  void connect(InetSocketAddress peer) throws SocketException {
    UdpStack.Route route = stack.route(this, peer.getAddress());
    remote = new InetSocketAddress(route.target(), peer.getPort());
    if (local.getAddress().isAnyLocalAddress()) {
      local = new InetSocketAddress(route.source(), local.getPort());
    }
  }

  void disconnect() {
    remote = null;
    local = localUnlessConnected;
  }

  boolean isConnected() {
    return remote != null;
  }

  boolean matches(InetSocketAddress source, InetAddress target) {
    return covers(target) && (remote == null || remote.equals(source));
  }

  /** Of the sockets that match a unicast datagram, one with the highest score gets it. */
  int score() {
    return (local.getAddress().isAnyLocalAddress() ? 0 : 2) + (isConnected() ? 1 : 0);
  }

  /** Queues a datagram, unless the buffer is full. An empty buffer takes one of any size. */
  void offer(Received datagram) {
    if (queue.isEmpty() || queuedBytes + datagram.cost() <= 2 * option(SO_RCVBUF)) {
      queue.add(datagram);
      queuedBytes += datagram.cost();
      changed();
    }
  }

  void portUnreachable(InetSocketAddress peer) {
    if (peer.equals(remote)) {
      isPortUnreachable = true;
      changed();
    }
  }

  /** Returns whether the peer's port was unreachable; only one call gets each error. */
  boolean takeError() {
    boolean hadError = isPortUnreachable;
    isPortUnreachable = false;
    return hadError;
  }

  /** Returns the next datagram without waiting; null if there is none. */
  @Nullable Received receive() throws PortUnreachableException {
    if (takeError()) {
      throw new PortUnreachableException();
    }
    Received next = queue.poll();
    if (next != null) {
      queuedBytes -= next.cost();
    }
    return next;
  }

  /** Sends all of a buffer as one datagram, and returns its length. */
  int send(InetSocketAddress target, ByteBuffer source) throws SocketException {
    byte[] payload = new byte[source.remaining()];
    source.get(payload);
    calls.before(Call.SEND);
    stack.send(this, target, new String(payload, StandardCharsets.ISO_8859_1));
    calls.after(Call.SEND);
    return payload.length;
  }

  /** As on Linux, the JDK takes an empty datagram for the end of the stream. */
  @Override
  public int read(ByteBuffer target) throws IOException {
    Received next = receive();
    if (next == null) {
      return WOULD_BLOCK;
    }
    return next.payload().isEmpty() ? EOF : next.copyTo(target);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    return send(Objects.requireNonNull(remote), source);
  }

  @Override
  protected int readyEvents() {
    return POLLOUT | (queue.isEmpty() ? 0 : POLLIN) | (isPortUnreachable ? POLLERR : 0);
  }

  @Override
  protected void release() {
    queue.clear();
    stack.close(this);
  }
}
