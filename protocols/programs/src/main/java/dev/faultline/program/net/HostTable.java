package dev.faultline.program.net;

import dev.faultline.program.wire.ProcessSpec;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The nodes that a process knows: itself, the servers, and those that have contacted it. */
public final class HostTable {
  private final String host;
  private final Map<InetAddress, String> nodes = new HashMap<>();
  private final Map<String, InetAddress> addresses = new HashMap<>();

  public HostTable(ProcessSpec spec) {
    this.host = spec.host();
    learn(host);
    spec.servers().forEach(this::learn);
  }

  /** Adds a node, and returns a new copy of its address, in which no lookup has cached a name. */
  InetAddress learn(String node) {
    InetAddress address = addresses.computeIfAbsent(node, NodeIpAddresses::of);
    nodes.put(address, node);
    return NodeIpAddresses.named(null, address.getAddress());
  }

  Optional<InetAddress> addressOf(String node) {
    return Optional.ofNullable(addresses.get(node));
  }

  Optional<String> nodeAt(InetAddress address) {
    return Optional.ofNullable(nodes.get(address));
  }

  boolean isLocal(InetAddress address) {
    return address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || host.equals(nodes.get(address));
  }
}
