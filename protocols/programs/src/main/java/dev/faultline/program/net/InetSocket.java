package dev.faultline.program.net;

import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.SimulatedKernel;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/** What TCP and UDP sockets share: a local address and options. */
abstract sealed class InetSocket extends FileDescriptorTarget permits TcpSocket, UdpSocket {

  // The options, as level and name.
  static final String SO_REUSEADDR = "1/2";
  static final String SO_SNDBUF = "1/7";
  static final String SO_RCVBUF = "1/8";
  static final String SO_REUSEPORT = "1/15";

  static final int MAX_BUFFER = 1 << 22;

  /** The time that a packet takes within a node. */
  static final long LOOPBACK_NANOS = 10_000;

  final Map<String, Integer> options;
  InetSocketAddress local = new InetSocketAddress(0);

  InetSocket(SimulatedKernel kernel, Map<String, Integer> defaults) {
    super(kernel);
    this.options = new HashMap<>(defaults);
  }

  abstract void bind(InetAddress address, int port) throws BindException;

  abstract void setOption(String name, int value);

  final int option(String name) {
    return options.getOrDefault(name, 0);
  }

  boolean allowsAddressReuse() {
    return option(SO_REUSEADDR) != 0;
  }

  /** Returns whether another socket may have this one's port at an address; see socket(7). */
  final boolean sharesPortWith(InetSocket other, InetAddress address) {
    return !(address.isAnyLocalAddress() || covers(address))
        || (option(SO_REUSEPORT) != 0 && other.option(SO_REUSEPORT) != 0)
        || (allowsAddressReuse() && other.option(SO_REUSEADDR) != 0);
  }

  final boolean covers(InetAddress address) {
    return local.getAddress().isAnyLocalAddress() || local.getAddress().equals(address);
  }
}
