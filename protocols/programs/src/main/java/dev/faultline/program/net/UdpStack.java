package dev.faultline.program.net;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.net.MulticastMemberships.Group;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.UdpPacket;
import dev.faultline.program.wire.UdpPacket.Datagram;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Routes the datagrams of a process, and hands those that arrive to its sockets. */
public final class UdpStack {

  private static final int HEADER_BYTES = 28;
  private static final int MAX_PAYLOAD = 65_535 - HEADER_BYTES;

  /** The JDK binds no address with these bits, such as 127.255.255.255 and 255.255.255.255. */
  private static final int UNBINDABLE = 0x7f00_00ff;

  private final SimulatedKernel kernel;
  private final HostTable hosts;
  private final PortTable<UdpSocket> ports;

  /** The number of sockets that have joined each group on {@code eth0}. */
  private final Map<Integer, Integer> members = new HashMap<>();

  private boolean receivesBroadcasts;

  /** The addresses of a datagram, and whether it goes through the loopback interface. */
  record Route(InetAddress source, InetAddress target, boolean isLoopback) {}

  public UdpStack(SimulatedKernel kernel, HostTable hosts) {
    this.kernel = kernel;
    this.hosts = hosts;
    this.ports = new PortTable<>(kernel.random("udp"));
  }

  void bind(UdpSocket socket, InetAddress address, int port) throws BindException {
    if ((!hosts.isLocal(address) && isUnicast(address))
        || (NodeIpAddresses.bits(address) & UNBINDABLE) == UNBINDABLE) {
      throw new BindException("Cannot assign requested address");
    }
    ports.bind(socket, address, port);
    if (!receivesBroadcasts) {
      receivesBroadcasts = true;
      kernel.emit(new ProcessOutputAction.GroupMembership(UdpPacket.BROADCAST, true));
    }
  }

  void close(UdpSocket socket) {
    ports.unbind(socket);
    socket.memberships.leaveAll().forEach(this::left);
  }

  /** Returns a group on the interface that has an address; the wildcard selects {@code eth0}. */
  static Group group(int address, int interfaceAddress) {
    return new Group(address, NodeIpAddresses.of(interfaceAddress).isLoopbackAddress());
  }

  void join(UdpSocket socket, Group group, int source) throws SocketException {
    if (socket.memberships.join(group, source)
        && !group.isOnLoopback()
        && members.merge(group.address(), 1, Integer::sum) == 1) {
      kernel.emit(new ProcessOutputAction.GroupMembership(group.address(), true));
    }
  }

  void leave(UdpSocket socket, Group group, int source) {
    if (socket.memberships.leave(group, source)) {
      left(group);
    }
  }

  private void left(Group group) {
    if (!group.isOnLoopback() && members.merge(group.address(), -1, Integer::sum) == 0) {
      members.remove(group.address());
      kernel.emit(new ProcessOutputAction.GroupMembership(group.address(), false));
    }
  }

  private static boolean isUnicast(InetAddress address) {
    return !address.isMulticastAddress() && !NodeIpAddresses.isBroadcast(address);
  }

  /** Chooses the interface and the source address, as Linux's {@code ip_route_output} does. */
  Route route(UdpSocket socket, InetAddress wanted) throws SocketException {
    InetAddress bound = socket.local.getAddress();
    boolean hasSource = !bound.isAnyLocalAddress() && isUnicast(bound);
    InetAddress loopback = NodeIpAddresses.of(NodeIpAddresses.LOOPBACK);
    InetAddress target = wanted.isAnyLocalAddress() ? (hasSource ? bound : loopback) : wanted;
    int chosen = socket.option(UdpSocket.IP_MULTICAST_IF);
    boolean isLoopback;
    if (target.isMulticastAddress() && chosen != 0) {
      isLoopback = NodeIpAddresses.of(chosen).isLoopbackAddress();
    } else if (target.isMulticastAddress() || NodeIpAddresses.bits(target) == UdpPacket.BROADCAST) {
      isLoopback = bound.isLoopbackAddress();
    } else {
      isLoopback = hosts.isLocal(target);
    }
    if (hasSource && bound.isLoopbackAddress() && !isLoopback) {
      throw new SocketException("Invalid argument");
    }
    if (NodeIpAddresses.isBroadcast(target) && socket.option(UdpSocket.SO_BROADCAST) == 0) {
      throw new BindException("Permission denied");
    }
    InetAddress own = hosts.learn(kernel.spec().host());
    InetAddress ofInterface = isLoopback && !target.equals(own) ? loopback : own;
    return new Route(hasSource ? bound : ofInterface, target, isLoopback);
  }

  void send(UdpSocket socket, InetSocketAddress destination, String payload)
      throws SocketException {
    Route route = route(socket, destination.getAddress());
    boolean mayFragment = route.isLoopback() || socket.option(UdpSocket.IP_MTU_DISCOVER) == 0;
    if (payload.length() > (mayFragment ? MAX_PAYLOAD : DnsInterceptors.MTU - HEADER_BYTES)) {
      throw new SocketException("Message too long");
    }
    if (socket.takeError()) {
      throw new PortUnreachableException();
    }
    InetAddress target = route.target();
    Datagram datagram =
        new Datagram(
            socket.local.getPort(),
            NodeIpAddresses.bits(target),
            destination.getPort(),
            socket.isConnected() && isUnicast(target),
            payload);
    if (route.isLoopback()) {
      loopBack(route, datagram);
    } else if (target.isMulticastAddress()) {
      if (socket.option(UdpSocket.IP_MULTICAST_LOOP) != 0) {
        loopBack(route, datagram);
      }
      if (socket.option(UdpSocket.IP_MULTICAST_TTL) > 0) {
        kernel.emit(new ProcessOutputAction.Multicast(datagram.address(), datagram));
      }
    } else if (NodeIpAddresses.isBroadcast(target)) {
      loopBack(route, datagram);
      kernel.emit(new ProcessOutputAction.Multicast(UdpPacket.BROADCAST, datagram));
    } else {
      hosts
          .nodeAt(target)
          .or(() -> NodeIpAddresses.clientAt(target))
          .ifPresent(peer -> kernel.emit(new ProcessOutputAction.SendUdp(peer, datagram)));
    }
  }

  private void loopBack(Route route, Datagram datagram) {
    kernel
        .timers()
        .after(
            InetSocket.LOOPBACK_NANOS,
            () -> {
              if (!deliver(route, datagram) && datagram.reportsRefusal()) {
                refused(route.target(), datagram.refusal());
              }
            });
  }

  public void receive(String peer, UdpPacket packet) {
    InetAddress source = hosts.learn(peer);
    switch (packet) {
      case Datagram datagram -> {
        Route route = new Route(source, NodeIpAddresses.of(datagram.address()), false);
        if (!deliver(route, datagram) && datagram.reportsRefusal()) {
          kernel.emit(new ProcessOutputAction.SendUdp(peer, datagram.refusal()));
        }
      }
      case UdpPacket.PortUnreachable error -> refused(source, error);
    }
  }

  /** Offers a datagram to its sockets, and returns false if there are none. */
  private boolean deliver(Route route, Datagram datagram) {
    InetSocketAddress source = endpoint(route.source(), datagram.sourcePort());
    List<UdpSocket> sockets =
        ports.at(datagram.port()).stream()
            .filter(socket -> socket.matches(source, route.target()))
            .toList();
    if (route.target().isMulticastAddress()) {
      Group group = new Group(datagram.address(), route.isLoopback());
      int sender = NodeIpAddresses.bits(route.source());
      sockets = sockets.stream().filter(each -> each.memberships.passes(group, sender)).toList();
    } else if (isUnicast(route.target()) && sockets.size() > 1) {
      sockets = List.of(best(sockets, source));
    }
    sockets.forEach(socket -> socket.offer(new UdpSocket.Received(source, datagram.payload())));
    return !sockets.isEmpty();
  }

  /** Among equal sockets, {@code SO_REUSEPORT} spreads the senders; otherwise the newest wins. */
  private static UdpSocket best(List<UdpSocket> sockets, InetSocketAddress source) {
    int score = sockets.stream().mapToInt(UdpSocket::score).max().orElseThrow();
    List<UdpSocket> best = sockets.stream().filter(socket -> socket.score() == score).toList();
    return best.getLast().option(InetSocket.SO_REUSEPORT) == 0
        ? best.getLast()
        : best.get(source.getPort() % best.size());
  }

  private void refused(InetAddress peer, UdpPacket.PortUnreachable error) {
    InetSocketAddress closed = endpoint(peer, error.port());
    ports.at(error.sourcePort()).forEach(socket -> socket.portUnreachable(closed));
  }

  /** Without checksums, corruption can leave any number in a port. */
  private static InetSocketAddress endpoint(InetAddress address, int port) {
    return new InetSocketAddress(address, Short.toUnsignedInt((short) port));
  }
}
