package dev.faultline.program.net;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * DNS and network interfaces. A process knows itself, the servers, and the nodes that have
 * connected to it.
 */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class DnsInterceptors {

  static final int MTU = 1500;

  private static final String ADDRESS = "java.net.InetAddress.";
  private static final String INTERFACE = "java.net.NetworkInterface.";
  private static final String LOOPBACK = "lo";
  private static final short PREFIX_BITS = 8;
  private static final int ECHO_PORT = 7;

  private final SimulatedKernel kernel;
  private final HostTable hosts;
  private final String host;

  public DnsInterceptors(SimulatedKernel kernel, HostTable hosts) {
    this.kernel = kernel;
    this.hosts = hosts;
    this.host = kernel.spec().host();
  }

  @InterceptsJdkMethod(ADDRESS + "getAllByName0")
  InetAddress[] resolve(String name) throws UnknownHostException {
    String node =
        name.substring(0, name.length() - (name.endsWith(".") ? 1 : 0)).toLowerCase(Locale.ROOT);
    InetAddress address =
        node.equals("localhost")
            ? InetAddress.getLoopbackAddress()
            : hosts
                .addressOf(node)
                .orElseThrow(() -> new UnknownHostException(name + ": Name or service not known"));
    return new InetAddress[] {NodeIpAddresses.named(name, address.getAddress())};
  }

  @InterceptsJdkMethod(ADDRESS + "getHostFromNameService")
  String reverse(InetAddress address) {
    return address.isLoopbackAddress()
        ? "localhost"
        : hosts.nodeAt(address).orElse(address.getHostAddress());
  }

  @InterceptsJdkMethod(ADDRESS + "getLocalHost")
  InetAddress localHost() throws UnknownHostException {
    return resolve(host)[0];
  }

  /** Without the right to send ICMP, the JDK tests whether the machine answers at the echo port. */
  @InterceptsJdkMethod("java.net.Inet4AddressImpl.isReachable0")
  boolean isReachable(Object resolver, byte[] address, int timeoutMillis) throws IOException {
    if (kernel.calls().isUnavailable()) {
      throw new IOException(kernel.unsupported("ICMP"));
    }
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(InetAddress.getByAddress(address), ECHO_PORT),
          Math.max(1, timeoutMillis));
      return true;
    } catch (ConnectException e) {
      return String.valueOf(e.getMessage()).contains("refused");
    } catch (SocketException | SocketTimeoutException e) {
      return false;
    }
  }

  @InterceptsJdkMethod(INTERFACE + "getAll")
  NetworkInterface[] interfaces() throws UnknownHostException {
    return new NetworkInterface[] {
      newInterface("eth0", 2, host), newInterface(LOOPBACK, 1, "localhost")
    };
  }

  private NetworkInterface newInterface(String name, int index, String node)
      throws UnknownHostException {
    InetAddress[] addresses = resolve(node);
    InterfaceAddress binding = JdkInternals.newInterfaceAddress();
    JdkInternals.address(binding, addresses[0]);
    JdkInternals.prefixLength(binding, PREFIX_BITS);
    if (supportsMulticast(name)) {
      JdkInternals.broadcast(binding, NodeIpAddresses.broadcastOf(addresses[0]));
    }
    NetworkInterface created = JdkInternals.newInterface(name, index, addresses);
    JdkInternals.displayName(created, name);
    JdkInternals.bindings(created, new InterfaceAddress[] {binding});
    JdkInternals.subInterfaces(created, new NetworkInterface[0]);
    return created;
  }

  @InterceptsJdkMethod(INTERFACE + "getByName0")
  @Nullable NetworkInterface byName(String name) throws UnknownHostException {
    return find(each -> each.getName().equals(name));
  }

  @InterceptsJdkMethod(INTERFACE + "getByIndex0")
  @Nullable NetworkInterface byIndex(int index) throws UnknownHostException {
    return find(each -> each.getIndex() == index);
  }

  @InterceptsJdkMethod(INTERFACE + "getByInetAddress0")
  @Nullable NetworkInterface byAddress(InetAddress address) throws UnknownHostException {
    return find(each -> each.inetAddresses().anyMatch(address::equals));
  }

  @InterceptsJdkMethod(INTERFACE + "boundInetAddress0")
  boolean isBound(InetAddress address) throws UnknownHostException {
    return byAddress(address) != null;
  }

  @InterceptsJdkMethod(INTERFACE + "isUp0")
  boolean isUp() {
    return true;
  }

  @InterceptsJdkMethod(INTERFACE + "isLoopback0")
  boolean isLoopback(String name) {
    return name.equals(LOOPBACK);
  }

  @InterceptsJdkMethod(INTERFACE + "supportsMulticast0")
  boolean supportsMulticast(String name) {
    return !isLoopback(name);
  }

  @InterceptsJdkMethod(INTERFACE + "isP2P0")
  boolean isPointToPoint() {
    return false;
  }

  @InterceptsJdkMethod(INTERFACE + "getMTU0")
  int mtu() {
    return MTU;
  }

  @InterceptsJdkMethod(INTERFACE + "getMacAddr0")
  byte @Nullable [] hardwareAddress(byte[] address, String name) {
    return isLoopback(name)
        ? null
        : ByteBuffer.allocate(6)
            .putShort((short) 0x0242)
            .put(NodeIpAddresses.of(host).getAddress())
            .array();
  }

  private @Nullable NetworkInterface find(Predicate<NetworkInterface> wanted)
      throws UnknownHostException {
    return Stream.of(interfaces()).filter(wanted).findFirst().orElse(null);
  }
}
