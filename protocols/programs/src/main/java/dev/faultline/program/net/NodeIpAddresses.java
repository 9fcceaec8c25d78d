package dev.faultline.program.net;

import dev.faultline.simulation.capability.FinalChecker;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The IPv4 addresses of nodes: {@code n7} is 10.0.0.7, {@code c7} 10.1.0.7, and {@code c7-s2}
 * 11.0.2.7. Servers of other tiers have a network for their letter: {@code b7} is 10.101.0.7.
 */
public final class NodeIpAddresses {

  private static final Pattern NODE =
      Pattern.compile("([a-z])([1-9][0-9]{0,3})(?:-s([0-9]{1,4}))?");

  static final int LOOPBACK = 0x7f00_0001;

  private static final int HOST_BITS = 0xff_ffff;

  private NodeIpAddresses() {}

  /** Returns the address of a node, without its name. */
  public static InetAddress of(String node) {
    if (node.equals(FinalChecker.NODE.name())) {
      return named(null, new byte[] {10, 2, 0, 1});
    }
    Matcher name = NODE.matcher(node);
    if (!name.matches()) {
      throw new IllegalArgumentException(
          "cannot derive an IP address from '" + node + "': expected a node name such as n1");
    }
    int network =
        name.group(3) != null
            ? (11 << 24) | (Integer.parseInt(name.group(3)) << 8)
            : (10 << 24) | (secondByte(name.group(1).charAt(0)) << 16);
    return of(network | Integer.parseInt(name.group(2)));
  }

  private static int secondByte(char letter) {
    return switch (letter) {
      case 'n' -> 0;
      case 'c' -> 1;
      default -> 100 + (letter - 'a');
    };
  }

  static Inet4Address of(int bits) {
    return (Inet4Address) named(null, ByteBuffer.allocate(4).putInt(bits).array());
  }

  static int bits(InetAddress address) {
    return ByteBuffer.wrap(address.getAddress()).getInt();
  }

  /** Returns the client or session that would have an address, whether or not it exists. */
  static Optional<String> clientAt(InetAddress address) {
    int bits = bits(address);
    int session = (bits & HOST_BITS) >> 8;
    String name = "c" + (bits & 0xff) + (bits >>> 24 == 11 ? "-s" + session : "");
    return Optional.of(name)
        .filter(node -> NODE.matcher(node).matches() && of(node).equals(address));
  }

  static Inet4Address broadcastOf(InetAddress address) {
    return of(bits(address) | HOST_BITS);
  }

  /** Returns whether an address is 255.255.255.255, or the last one of a node's networks. */
  static boolean isBroadcast(InetAddress address) {
    int bits = bits(address);
    return (bits & HOST_BITS) == HOST_BITS && Set.of(10, 11, 127, 255).contains(bits >>> 24);
  }

  static InetAddress named(@Nullable String name, byte[] address) {
    try {
      return InetAddress.getByAddress(name, address);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
