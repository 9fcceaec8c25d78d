package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One TCP connection for each pair of nodes; the first message in either direction opens it. */
final class TcpConnections {
  private final Network network;
  private final Engine engine;
  private final long userTimeoutNanos;

  /** The newest socket for each ordered pair of nodes, keyed by the two nodes' endpoint indexes. */
  private final NavigableMap<Long, TcpSocket> sockets = new TreeMap<>();

  /** The same sockets by local and remote node, for the lookup that each message needs. */
  private final NodeIdMap<NodeIdMap<TcpSocket>> byNodes = new NodeIdMap<>();

  /** The sockets of ended processes that a newer socket replaced while they still had data. */
  private final List<TcpSocket> orphans = new ArrayList<>();

  TcpConnections(Network network, Engine engine, TcpSettings settings) {
    this.network = network;
    this.engine = engine;
    this.userTimeoutNanos = settings.userTimeout().toNanos();
  }

  private static long key(int local, int remote) {
    return (long) local << Integer.SIZE | remote;
  }

  /** Returns the socket for sending from one node to another, opening a connection if needed. */
  TcpSocket socket(Endpoint from, Endpoint to) {
    TcpSocket socket = newest(from, to);
    if (socket == null || !socket.isInUse()) {
      TcpSocket theirs = newest(to, from);
      socket =
          theirs != null && theirs.isConnecting() ? theirs.peer() : new TcpSocket(this, from, to);
      bind(socket);
    }
    return socket;
  }

  private @Nullable TcpSocket newest(Endpoint local, Endpoint remote) {
    NodeIdMap<TcpSocket> byRemote = byNodes.get(local.id());
    return byRemote == null ? null : byRemote.get(remote.id());
  }

  private void bind(TcpSocket socket) {
    socket.bind();
    byNodes
        .computeIfAbsent(socket.local().id(), first -> new NodeIdMap<>())
        .put(socket.peer().local().id(), socket);
    TcpSocket older =
        sockets.put(key(socket.local().index(), socket.peer().local().index()), socket);
    if (older != null && older != socket && older.inTransit() > 0) {
      orphans.removeIf(orphan -> orphan.inTransit() == 0);
      orphans.add(older);
    }
  }

  /**
   * Accepts the server side of a new connection.
   *
   * @return false if the accepting node still had a connection to the same peer; it must first be
   *     notified, at this instant, that the old connection broke
   */
  boolean accept(TcpSocket socket, long cause) {
    Optional<TcpSocket> old = inUse(socket);
    if (old.isPresent()) {
      old.get().abort(engine.now(), cause);
      return false;
    }
    bind(socket);
    return true;
  }

  /** Returns the open socket that this socket's node has for the same peer, if any. */
  Optional<TcpSocket> inUse(TcpSocket socket) {
    return Optional.ofNullable(newest(socket.local(), socket.peer().local()))
        .filter(TcpSocket::isInUse);
  }

  /** Closes the sockets of a process that is about to end while its machine stays up. */
  void close(Endpoint node, long cause) {
    for (TcpSocket socket :
        sockets.subMap(key(node.index(), 0), key(node.index() + 1, 0)).values()) {
      if (socket.isInUse()) {
        socket.close(cause);
      }
    }
  }

  void retransmitNow() {
    sockets().forEach(TcpSocket::retransmitNow);
  }

  List<TcpSocket> sockets() {
    return Stream.concat(sockets.values().stream(), orphans.stream()).toList();
  }

  Network network() {
    return network;
  }

  Engine engine() {
    return engine;
  }

  long userTimeoutNanos() {
    return userTimeoutNanos;
  }
}
