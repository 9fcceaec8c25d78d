package dev.faultline.program.net;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.io.IoVectors;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** The system calls that only UDP sockets have; {@link SocketInterceptors} has the others. */
public final class DatagramInterceptors {

  private static final String NET = "sun.nio.ch.Net.";
  private static final String CHANNEL = "sun.nio.ch.DatagramChannelImpl.";
  private static final String DISPATCHER = "sun.nio.ch.DatagramDispatcher.";
  private static final String OPTIONS = "jdk.net.LinuxSocketOptions.";

  // struct sockaddr_in.
  private static final int SOCKADDR_BYTES = 16;
  private static final int PORT_OFFSET = 2;
  private static final int ADDRESS_OFFSET = 4;
  private static final short AF_INET = 2;

  private final SimulatedKernel kernel;
  private final UdpStack stack;

  public DatagramInterceptors(SimulatedKernel kernel, UdpStack stack) {
    this.kernel = kernel;
    this.stack = stack;
  }

  @InterceptsJdkMethod(CHANNEL + "send0")
  int send(FileDescriptor fd, long address, int length, long targetAddress) throws IOException {
    ByteBuffer sockaddr = JdkInternals.memory(targetAddress, SOCKADDR_BYTES);
    InetSocketAddress target =
        new InetSocketAddress(
            NodeIpAddresses.of(sockaddr.getInt(ADDRESS_OFFSET)),
            Short.toUnsignedInt(sockaddr.getShort(PORT_OFFSET)));
    return socket(fd).send(target, JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod(CHANNEL + "receive0")
  int receive(FileDescriptor fd, long address, int length, long sourceAddress, boolean isConnected)
      throws IOException {
    UdpSocket socket = socket(fd);
    if (!isConnected) {
      socket.takeError();
    }
    socket.awaitIfBlocking(FileDescriptorTarget.POLLIN);
    UdpSocket.Received datagram = socket.receive();
    if (datagram == null) {
      return FileDescriptorTarget.WOULD_BLOCK;
    }
    JdkInternals.memory(sourceAddress, SOCKADDR_BYTES)
        .putShort(PORT_OFFSET, (short) datagram.source().getPort())
        .putInt(ADDRESS_OFFSET, NodeIpAddresses.bits(datagram.source().getAddress()))
        .order(ByteOrder.nativeOrder())
        .putShort(0, AF_INET);
    return datagram.copyTo(JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod(DISPATCHER + "read0")
  int read(FileDescriptor fd, long address, int length) throws IOException {
    return read(fd, JdkInternals.memory(address, length));
  }

  private int read(FileDescriptor fd, ByteBuffer target) throws IOException {
    UdpSocket socket = socket(fd);
    socket.awaitIfBlocking(FileDescriptorTarget.POLLIN);
    return socket.read(target);
  }

  /** Scatters one datagram over the buffers. */
  @InterceptsJdkMethod(DISPATCHER + "readv0")
  long readVector(FileDescriptor fd, long address, int count) throws IOException {
    List<ByteBuffer> buffers = IoVectors.buffers(address, count);
    ByteBuffer all = ByteBuffer.allocate(IoVectors.remaining(buffers));
    int result = read(fd, all);
    int copied = 0;
    for (ByteBuffer buffer : buffers) {
      int part = Math.min(buffer.remaining(), all.position() - copied);
      buffer.put(all.array(), copied, part);
      copied += part;
    }
    return result;
  }

  @InterceptsJdkMethod(DISPATCHER + "write0")
  int write(FileDescriptor fd, long address, int length) throws IOException {
    return socket(fd).write(JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod(DISPATCHER + "writev0")
  long writeVector(FileDescriptor fd, long address, int count) throws IOException {
    return socket(fd).write(IoVectors.gather(address, count));
  }

  @InterceptsJdkMethod(CHANNEL + "disconnect0")
  void disconnect(FileDescriptor fd) {
    socket(fd).disconnect();
  }

  @InterceptsJdkMethod(NET + "joinOrDrop4")
  int joinOrLeave(boolean joins, FileDescriptor fd, int group, int interfaceAddress, int source)
      throws SocketException {
    if (joins) {
      stack.join(socket(fd), UdpStack.group(group, interfaceAddress), source);
    } else {
      stack.leave(socket(fd), UdpStack.group(group, interfaceAddress), source);
    }
    return 0;
  }

  @InterceptsJdkMethod(NET + "blockOrUnblock4")
  int block(boolean blocks, FileDescriptor fd, int group, int interfaceAddress, int source)
      throws SocketException {
    socket(fd).memberships.block(UdpStack.group(group, interfaceAddress), source, blocks);
    return 0;
  }

  @InterceptsJdkMethod(NET + "getInterface4")
  int multicastInterface(FileDescriptor fd) {
    return socket(fd).option(UdpSocket.IP_MULTICAST_IF);
  }

  @InterceptsJdkMethod(NET + "setInterface4")
  void setMulticastInterface(FileDescriptor fd, int address) {
    socket(fd).setOption(UdpSocket.IP_MULTICAST_IF, address);
  }

  @InterceptsJdkMethod(OPTIONS + "getIpDontFragment0")
  boolean forbidsFragments(int fd) {
    return ((UdpSocket) kernel.descriptors().get(fd)).option(UdpSocket.IP_MTU_DISCOVER) != 0;
  }

  @InterceptsJdkMethod(OPTIONS + "setIpDontFragment0")
  void forbidFragments(int fd, boolean isOn) {
    ((UdpSocket) kernel.descriptors().get(fd)).setOption(UdpSocket.IP_MTU_DISCOVER, isOn ? 1 : 0);
  }

  private UdpSocket socket(FileDescriptor fd) {
    return (UdpSocket) kernel.descriptors().get(fd);
  }
}
