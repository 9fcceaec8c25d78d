package dev.faultline.program.net;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.values.NodeId;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The TCP ports and connections of a process. */
public final class TcpStack {

  private final SimulatedKernel kernel;
  private final String host;
  private final HostTable hosts;
  private final PortTable<TcpSocket> ports;
  private final Map<Key, TcpConnection> connections = new LinkedHashMap<>();
  private final Deque<TcpConnection> unflushed = new ArrayDeque<>();
  private int nextId;

  private record Key(String peer, int socket) {}

  public TcpStack(SimulatedKernel kernel, HostTable hosts) {
    this.kernel = kernel;
    this.host = kernel.spec().host();
    this.hosts = hosts;
    this.ports = new PortTable<>(kernel.random("tcp"));
    this.nextId = kernel.random("tcp").nextInt(1 << 30);
  }

  void bind(TcpSocket socket, InetAddress address, int port) throws BindException {
    if (!hosts.isLocal(address)) {
      throw new BindException("Cannot assign requested address");
    }
    ports.bind(socket, address, port);
  }

  void listen(TcpSocket socket) throws BindException {
    ports.requireFree(socket, socket.local.getAddress(), socket.local.getPort());
    socket.isListening = true;
    kernel.emit(new ProcessOutputAction.Listen(socket.local.getPort()));
  }

  void unbind(TcpSocket socket) {
    ports.unbind(socket);
  }

  void connect(TcpSocket socket, InetSocketAddress remote) throws SocketException {
    InetAddress target = remote.getAddress();
    String peer =
        hosts.isLocal(target)
            ? host
            : hosts
                .nodeAt(target)
                .orElseThrow(() -> new NoRouteToHostException("No route to host"));
    InetAddress source =
        target.isLoopbackAddress()
            ? NodeIpAddresses.named(null, InetAddress.getLoopbackAddress().getAddress())
            : hosts.learn(host);
    if (socket.local.getPort() == 0) {
      bind(socket, source, 0);
    } else if (socket.local.getAddress().isAnyLocalAddress()) {
      socket.local = new InetSocketAddress(source, socket.local.getPort());
    } else if (socket.local.getAddress().isLoopbackAddress() && !hosts.isLocal(target)) {
      throw new SocketException("Invalid argument");
    }
    open(socket, peer, nextId++, remote).connect();
  }

  private TcpConnection open(TcpSocket socket, String peer, int id, InetSocketAddress remote) {
    TcpConnection connection = new TcpConnection(kernel, this, socket, peer, id, remote);
    socket.connection = connection;
    connections.put(new Key(peer, id), connection);
    return connection;
  }

  void remove(TcpConnection connection) {
    connections.remove(new Key(connection.peer, connection.id));
  }

  public void receive(String peer, TcpSegment segment) {
    TcpConnection connection = connections.get(new Key(peer, segment.socket()));
    if (connection != null) {
      connection.receive(segment);
    } else if (segment instanceof TcpSegment.Syn syn) {
      accept(peer, syn);
    } else if (segment instanceof TcpSegment.Data || segment instanceof TcpSegment.SynAck) {
      send(peer, new TcpSegment.Rst(~segment.socket()));
    }
  }

  private void accept(String peer, TcpSegment.Syn syn) {
    TcpConnection own = peer.equals(host) ? connections.get(new Key(host, ~syn.socket())) : null;
    InetAddress target =
        own != null
            ? NodeIpAddresses.named(null, own.remote.getAddress().getAddress())
            : hosts.learn(host);
    List<TcpSocket> listeners =
        ports.at(syn.port()).stream()
            .filter(each -> each.isListening && each.covers(target))
            .toList();
    if (listeners.isEmpty()) {
      send(peer, new TcpSegment.Rst(~syn.socket()));
      return;
    }
    TcpSocket listener = listeners.get(syn.sourcePort() % listeners.size());
    TcpSocket socket = listener.newAccepted(new InetSocketAddress(target, syn.port()));
    InetSocketAddress source =
        own != null ? own.socket.local : new InetSocketAddress(hosts.learn(peer), syn.sourcePort());
    TcpConnection connection = open(socket, peer, syn.socket(), source);
    connection.accept(syn, listener);
    if (own != null) {
      // Within a machine, the connection can be accepted as soon as connect(2) has returned.
      connection.completeHandshake();
    }
  }

  /** Breaks the connections to a machine, on which a client may have several sessions. */
  public void disconnect(String machine) {
    connections.values().stream()
        .filter(each -> NodeId.of(each.peer).machine().name().equals(machine))
        .toList()
        .forEach(TcpConnection::disconnected);
  }

  void send(String peer, TcpSegment segment) {
    if (peer.equals(host)) {
      kernel.timers().after(InetSocket.LOOPBACK_NANOS, () -> receive(host, segment));
    } else {
      kernel.emit(new ProcessOutputAction.Send(peer, segment));
    }
  }

  /** Sends the start of a response, which the fault {@code reset} may take. */
  void respond(String peer, TcpSegment.Data data, int port) {
    if (peer.equals(host)) {
      send(peer, data);
    } else {
      kernel.emit(new ProcessOutputAction.Respond(peer, data, port));
    }
  }

  void flushLater(TcpConnection connection) {
    unflushed.add(connection);
  }

  /** Sends what threads have written during an event, as one segment for each connection. */
  public void flush() {
    while (!unflushed.isEmpty()) {
      unflushed.remove().flush();
    }
  }

  /** Sends the last segments of a process that has exited, and drops unfinished handshakes. */
  public void abortAll() {
    flush();
    List.copyOf(connections.values()).forEach(TcpConnection::abort);
  }
}
