package dev.faultline.program.net;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;

/** The system calls of TCP sockets, and those that UDP sockets share with them. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class SocketInterceptors {

  private static final String NET = "sun.nio.ch.Net.";
  private static final String OPTIONS = "jdk.net.LinuxSocketOptions.";
  private static final int SHUT_RD = 0;
  private static final int SHUT_WR = 1;

  private final SimulatedKernel kernel;
  private final TcpStack stack;
  private final UdpStack datagrams;

  public SocketInterceptors(SimulatedKernel kernel, TcpStack stack, UdpStack datagrams) {
    this.kernel = kernel;
    this.stack = stack;
    this.datagrams = datagrams;
  }

  @InterceptsJdkMethod(NET + "socket0")
  int open(boolean prefersIpv6, boolean isStream, boolean reusesAddress) throws IOException {
    if (!isStream && kernel.calls().isUnavailable()) {
      throw new SocketException(kernel.unsupported("UDP"));
    }
    InetSocket socket = isStream ? new TcpSocket(kernel, stack) : new UdpSocket(kernel, datagrams);
    socket.setOption(InetSocket.SO_REUSEADDR, reusesAddress ? 1 : 0);
    return kernel.descriptors().add(socket);
  }

  @InterceptsJdkMethod(NET + "bind0")
  void bind(
      FileDescriptor fd, boolean prefersIpv6, boolean exclusive, InetAddress address, int port)
      throws IOException {
    anySocket(fd).bind(address, port);
  }

  @InterceptsJdkMethod(NET + "listen")
  void listen(FileDescriptor fd) throws IOException {
    stack.listen(socket(fd));
  }

  @InterceptsJdkMethod(NET + "accept")
  int accept(FileDescriptor fd, FileDescriptor result, InetSocketAddress[] remote)
      throws IOException {
    TcpSocket listener = socket(fd);
    listener.awaitIfBlocking(FileDescriptorTarget.POLLIN);
    TcpSocket accepted = listener.backlog.poll();
    if (accepted == null) {
      return FileDescriptorTarget.WOULD_BLOCK;
    }
    JdkInternals.number(result, kernel.descriptors().add(accepted));
    remote[0] = accepted.connected().remote;
    return 1;
  }

  @InterceptsJdkMethod(NET + "connect0")
  int connect(boolean prefersIpv6, FileDescriptor fd, InetAddress address, int port)
      throws IOException {
    if (anySocket(fd) instanceof UdpSocket udp) {
      udp.connect(new InetSocketAddress(address, port));
      return 1;
    }
    TcpSocket socket = socket(fd);
    stack.connect(socket, new InetSocketAddress(address, port));
    socket.awaitIfBlocking(FileDescriptorTarget.POLLOUT);
    return awaitConnected(fd, 0) ? 1 : FileDescriptorTarget.WOULD_BLOCK;
  }

  @InterceptsJdkMethod(NET + "pollConnect")
  boolean awaitConnected(FileDescriptor fd, long timeoutMillis) throws IOException {
    TcpSocket socket = socket(fd);
    socket.await(FileDescriptorTarget.POLLOUT, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    return !socket.isClosed() && socket.connected().isEstablished();
  }

  @InterceptsJdkMethod("sun.nio.ch.UnixAsynchronousSocketChannelImpl.checkConnect")
  void checkConnected(int fd) throws IOException {
    socket(fd).connected().isEstablished();
  }

  @InterceptsJdkMethod(NET + "shutdown")
  void shutdown(FileDescriptor fd, int how) {
    TcpConnection connection = socket(fd).connection;
    if (connection != null && how != SHUT_WR) {
      connection.shutdownInput();
    }
    if (connection != null && how != SHUT_RD) {
      connection.shutdownOutput();
    }
  }

  @InterceptsJdkMethod(NET + "available")
  int available(FileDescriptor fd) throws IOException {
    return socket(fd).connected().available();
  }

  @InterceptsJdkMethod(NET + "localPort")
  int localPort(FileDescriptor fd) {
    return anySocket(fd).local.getPort();
  }

  @InterceptsJdkMethod(NET + "localInetAddress")
  InetAddress localAddress(FileDescriptor fd) {
    return anySocket(fd).local.getAddress();
  }

  @InterceptsJdkMethod(NET + "getIntOption0")
  int getOption(FileDescriptor fd, boolean converts, int level, int name) {
    return anySocket(fd).option(level + "/" + name);
  }

  @InterceptsJdkMethod(NET + "setIntOption0")
  void setOption(FileDescriptor fd, boolean converts, int level, int name, int value) {
    anySocket(fd).setOption(level + "/" + name, value);
  }

  @InterceptsJdkMethod(OPTIONS + "getTcpKeepAliveTime0")
  int keepaliveTime(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPIDLE);
  }

  @InterceptsJdkMethod(OPTIONS + "setTcpKeepAliveTime0")
  void setKeepaliveTime(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPIDLE, positive(value));
  }

  @InterceptsJdkMethod(OPTIONS + "getTcpKeepAliveIntvl0")
  int keepaliveInterval(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPINTVL);
  }

  @InterceptsJdkMethod(OPTIONS + "setTcpKeepAliveIntvl0")
  void setKeepaliveInterval(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPINTVL, positive(value));
  }

  @InterceptsJdkMethod(OPTIONS + "getTcpKeepAliveProbes0")
  int keepaliveProbes(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPCNT);
  }

  @InterceptsJdkMethod(OPTIONS + "setTcpKeepAliveProbes0")
  void setKeepaliveProbes(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPCNT, positive(value));
  }

  @InterceptsJdkMethod(OPTIONS + "getQuickAck0")
  boolean quickAck(int fd) {
    return socket(fd).option(TcpSocket.TCP_QUICKACK) != 0;
  }

  @InterceptsJdkMethod(OPTIONS + "setQuickAck0")
  void setQuickAck(int fd, boolean isOn) {
    socket(fd).setOption(TcpSocket.TCP_QUICKACK, isOn ? 1 : 0);
  }

  @InterceptsJdkMethod(OPTIONS + "getIncomingNapiId0")
  int receiveQueue() {
    return 0;
  }

  @InterceptsJdkMethod("sun.nio.ch.UnixDomainSockets.socket0")
  void openUnixDomain() {
    throw kernel.unsupported("a Unix domain socket");
  }

  @InterceptsJdkMethod(NET + "sendOOB")
  int sendUrgent(FileDescriptor fd) throws IOException {
    if (kernel.calls().isUnavailable()) {
      throw new SocketException(kernel.unsupported("urgent data"));
    }
    socket(fd).connected().sendUrgent();
    return 1;
  }

  private static int positive(int value) throws SocketException {
    if (value <= 0) {
      throw new SocketException("Invalid argument");
    }
    return value;
  }

  private InetSocket anySocket(FileDescriptor fd) {
    return (InetSocket) kernel.descriptors().get(fd);
  }

  private TcpSocket socket(int fd) {
    return (TcpSocket) kernel.descriptors().get(fd);
  }

  private TcpSocket socket(FileDescriptor fd) {
    return (TcpSocket) kernel.descriptors().get(fd);
  }
}
