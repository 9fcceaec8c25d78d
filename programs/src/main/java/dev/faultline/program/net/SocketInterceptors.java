package dev.faultline.program.net;

import dev.faultline.program.bridge.Vm;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.Intercept;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;

/** The system calls of TCP sockets. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class SocketInterceptors {

  private static final String NET = "sun.nio.ch.Net.";
  private static final String OPTIONS = "jdk.net.LinuxSocketOptions.";
  private static final int SHUT_RD = 0;
  private static final int SHUT_WR = 1;

  private final SimulatedKernel kernel;
  private final TcpStack stack;

  public SocketInterceptors(SimulatedKernel kernel, TcpStack stack) {
    this.kernel = kernel;
    this.stack = stack;
  }

  @Intercept(NET + "socket0")
  int open(boolean prefersIpv6, boolean isStream, boolean reusesAddress) throws IOException {
    if (!isStream) {
      throw new SocketException(kernel.unsupported("UDP"));
    }
    TcpSocket socket = new TcpSocket(kernel, stack);
    socket.setOption(TcpSocket.SO_REUSEADDR, reusesAddress ? 1 : 0);
    return kernel.descriptors().add(socket);
  }

  @Intercept(NET + "bind0")
  void bind(
      FileDescriptor fd, boolean prefersIpv6, boolean exclusive, InetAddress address, int port)
      throws IOException {
    stack.bind(socket(fd), address, port);
  }

  @Intercept(NET + "listen")
  void listen(FileDescriptor fd) throws IOException {
    stack.listen(socket(fd));
  }

  @Intercept(NET + "accept")
  int accept(FileDescriptor fd, FileDescriptor result, InetSocketAddress[] remote)
      throws IOException {
    TcpSocket listener = socket(fd);
    listener.awaitIfBlocking(FileDescriptorTarget.POLLIN);
    TcpSocket accepted = listener.backlog.poll();
    if (accepted == null) {
      return FileDescriptorTarget.WOULD_BLOCK;
    }
    Vm.number(result, kernel.descriptors().add(accepted));
    remote[0] = accepted.connected().remote;
    return 1;
  }

  @Intercept(NET + "connect0")
  int connect(boolean prefersIpv6, FileDescriptor fd, InetAddress address, int port)
      throws IOException {
    TcpSocket socket = socket(fd);
    stack.connect(socket, new InetSocketAddress(address, port));
    socket.awaitIfBlocking(FileDescriptorTarget.POLLOUT);
    return awaitConnected(fd, 0) ? 1 : FileDescriptorTarget.WOULD_BLOCK;
  }

  @Intercept(NET + "pollConnect")
  boolean awaitConnected(FileDescriptor fd, long timeoutMillis) throws IOException {
    TcpSocket socket = socket(fd);
    socket.await(FileDescriptorTarget.POLLOUT, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    return !socket.isClosed() && socket.connected().isEstablished();
  }

  @Intercept("sun.nio.ch.UnixAsynchronousSocketChannelImpl.checkConnect")
  void checkConnected(int fd) throws IOException {
    socket(fd).connected().isEstablished();
  }

  @Intercept(NET + "shutdown")
  void shutdown(FileDescriptor fd, int how) {
    TcpConnection connection = socket(fd).connection;
    if (connection != null && how != SHUT_WR) {
      connection.shutdownInput();
    }
    if (connection != null && how != SHUT_RD) {
      connection.shutdownOutput();
    }
  }

  @Intercept(NET + "available")
  int available(FileDescriptor fd) throws IOException {
    return socket(fd).connected().available();
  }

  @Intercept(NET + "localPort")
  int localPort(FileDescriptor fd) {
    return socket(fd).local.getPort();
  }

  @Intercept(NET + "localInetAddress")
  InetAddress localAddress(FileDescriptor fd) {
    return socket(fd).local.getAddress();
  }

  @Intercept(NET + "getIntOption0")
  int getOption(FileDescriptor fd, boolean converts, int level, int name) {
    return socket(fd).option(level + "/" + name);
  }

  @Intercept(NET + "setIntOption0")
  void setOption(FileDescriptor fd, boolean converts, int level, int name, int value) {
    socket(fd).setOption(level + "/" + name, value);
  }

  @Intercept(OPTIONS + "getTcpKeepAliveTime0")
  int keepaliveTime(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPIDLE);
  }

  @Intercept(OPTIONS + "setTcpKeepAliveTime0")
  void setKeepaliveTime(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPIDLE, positive(value));
  }

  @Intercept(OPTIONS + "getTcpKeepAliveIntvl0")
  int keepaliveInterval(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPINTVL);
  }

  @Intercept(OPTIONS + "setTcpKeepAliveIntvl0")
  void setKeepaliveInterval(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPINTVL, positive(value));
  }

  @Intercept(OPTIONS + "getTcpKeepAliveProbes0")
  int keepaliveProbes(int fd) {
    return socket(fd).option(TcpSocket.TCP_KEEPCNT);
  }

  @Intercept(OPTIONS + "setTcpKeepAliveProbes0")
  void setKeepaliveProbes(int fd, int value) throws SocketException {
    socket(fd).setOption(TcpSocket.TCP_KEEPCNT, positive(value));
  }

  @Intercept(OPTIONS + "getQuickAck0")
  boolean quickAck(int fd) {
    return socket(fd).option(TcpSocket.TCP_QUICKACK) != 0;
  }

  @Intercept(OPTIONS + "setQuickAck0")
  void setQuickAck(int fd, boolean isOn) {
    socket(fd).setOption(TcpSocket.TCP_QUICKACK, isOn ? 1 : 0);
  }

  @Intercept(OPTIONS + "getIncomingNapiId0")
  int receiveQueue() {
    return 0;
  }

  @Intercept("sun.nio.ch.UnixDomainSockets.socket0")
  void openUnixDomain() {
    throw kernel.unsupported("a Unix domain socket");
  }

  @Intercept(NET + "sendOOB")
  void sendUrgent() throws SocketException {
    throw new SocketException(kernel.unsupported("urgent data"));
  }

  private static int positive(int value) throws SocketException {
    if (value <= 0) {
      throw new SocketException("Invalid argument");
    }
    return value;
  }

  private TcpSocket socket(int fd) {
    return (TcpSocket) kernel.descriptors().get(fd);
  }

  private TcpSocket socket(FileDescriptor fd) {
    return (TcpSocket) kernel.descriptors().get(fd);
  }
}
