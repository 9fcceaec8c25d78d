package dev.faultline.program.net;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The bound sockets of one transport protocol. */
final class PortTable<S extends InetSocket> {

  // Linux's ip_local_port_range.
  private static final int FIRST_EPHEMERAL_PORT = 32_768;
  private static final int EPHEMERAL_PORTS = 28_232;

  private final Map<Integer, List<S>> ports = new HashMap<>();
  private int nextPort;

  PortTable(SplittableRandom random) {
    this.nextPort = random.nextInt(EPHEMERAL_PORTS);
  }

  /** Returns the sockets on a port, in the order in which they were bound. */
  List<S> at(int port) {
    return ports.getOrDefault(port, List.of());
  }

  void bind(S socket, InetAddress address, int wanted) throws BindException {
    int port = wanted == 0 ? ephemeralPort() : wanted;
    requireFree(socket, address, port);
    ports.computeIfAbsent(port, first -> new ArrayList<>()).add(socket);
    socket.local = new InetSocketAddress(NodeIpAddresses.named(null, address.getAddress()), port);
  }

  void requireFree(S socket, InetAddress address, int port) throws BindException {
    for (S other : at(port)) {
      if (!other.equals(socket) && !other.sharesPortWith(socket, address)) {
        throw new BindException("Address already in use");
      }
    }
  }

  private int ephemeralPort() throws BindException {
    for (int i = 0; i < EPHEMERAL_PORTS; i++) {
      nextPort = (nextPort + 1) % EPHEMERAL_PORTS;
      if (!ports.containsKey(FIRST_EPHEMERAL_PORT + nextPort)) {
        return FIRST_EPHEMERAL_PORT + nextPort;
      }
    }
    throw new BindException("Cannot assign requested address");
  }

  void unbind(S socket) {
    ports.computeIfPresent(
        socket.local.getPort(),
        (port, bound) -> bound.remove(socket) && bound.isEmpty() ? null : bound);
  }
}
