package dev.faultline.program.net;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.hang;
import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_REUSEPORT;
import static java.net.StandardSocketOptions.SO_SNDBUF;

import dev.faultline.program.InGuest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketOption;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Uses UDP between its own sockets on the loopback interface, and describes each result. It shows
 * that a datagram did not arrive by receiving a later one.
 */
final class LoopbackDatagrams {
  private static final String HOST = "127.0.0.1";
  private static final String OTHER_HOST = "127.0.0.2";
  private static final String BROADCAST = "127.255.255.255";
  private static final String GROUP = "239.255.70.76";

  private final List<String> results = new ArrayList<>();
  private final List<DatagramChannel> channels = new ArrayList<>();

  public static void main(String[] arguments) throws Exception {
    run().forEach(System.out::println);
    hang();
  }

  static List<String> run() throws IOException {
    LoopbackDatagrams script = new LoopbackDatagrams();
    try {
      script.options();
      script.boundaries();
      script.sharedPorts();
      script.connections();
      script.closedPorts();
      script.broadcasts();
      script.multicasts();
      return script.results;
    } finally {
      for (DatagramChannel channel : script.channels) {
        channel.close();
      }
    }
  }

  private void options() throws IOException {
    DatagramChannel channel = open();
    for (SocketOption<?> option :
        List.of(SO_BROADCAST, SO_REUSEADDR, IP_MULTICAST_IF, IP_MULTICAST_LOOP, IP_MULTICAST_TTL)) {
      note(option.name(), () -> channel.getOption(option));
    }
    for (int size : List.of(1, 50_000)) {
      note("receive buffer", () -> channel.setOption(SO_RCVBUF, size).getOption(SO_RCVBUF));
      note("send buffer", () -> channel.setOption(SO_SNDBUF, size).getOption(SO_SNDBUF));
    }
  }

  private void boundaries() throws IOException {
    DatagramChannel sender = bound(HOST);
    DatagramChannel receiver = bound(HOST);
    for (String text : List.of("", "longer than the buffer", "short")) {
      note("send", () -> sender.send(bytes(text), address(receiver)));
      note("receive", () -> receive(receiver));
    }
    for (int size : List.of(65_507, 65_508)) {
      note("size", () -> sender.send(ByteBuffer.allocate(size), address(receiver)));
    }
    ByteBuffer large = ByteBuffer.allocate(70_000);
    note("largest", () -> address(sender).equals(await(receiver).receive(large)));
    note("its size", large::position);
  }

  private void sharedPorts() throws IOException {
    DatagramChannel sender = bound(HOST);
    note("in use", () -> open().bind(address(sender)).isOpen());
    note("only one reuses", () -> reusing().bind(address(sender)).isOpen());
    note("other address", () -> open().bind(at(OTHER_HOST, sender)).isOpen());
    DatagramChannel older = reusing().bind(new InetSocketAddress(HOST, 0));
    DatagramChannel newer = reusing().bind(address(older));
    sender.send(bytes("first"), address(older));
    note("newer", () -> receive(newer));
    newer.close();
    sender.send(bytes("second"), address(older));
    note("older", () -> receive(older));
    DatagramChannel first =
        open().setOption(SO_REUSEPORT, true).bind(new InetSocketAddress(HOST, 0));
    note("same port", () -> open().setOption(SO_REUSEPORT, true).bind(address(first)).isOpen());
  }

  private void connections() throws IOException {
    DatagramChannel peer = bound(HOST);
    DatagramChannel stranger = bound(HOST);
    DatagramChannel connected = open().connect(address(peer));
    note("local address", () -> address(connected).getAddress().getHostAddress());
    stranger.send(bytes("stranger"), address(connected));
    for (String text : List.of("abcdefgh", "")) {
      peer.send(bytes(text), address(connected));
    }
    ByteBuffer[] parts = {ByteBuffer.allocate(2), ByteBuffer.allocate(3)};
    note(
        "scatter",
        () -> await(connected).read(parts) + InGuest.text(parts[0]) + InGuest.text(parts[1]));
    note("read empty", () -> await(connected).read(ByteBuffer.allocate(1)));
    note("gather", () -> connected.write(new ByteBuffer[] {bytes("ab"), bytes("cd")}));
    note("gathered", () -> receive(peer));
    int port = address(connected).getPort();
    note("disconnected", () -> address(connected.disconnect()).getAddress().getHostAddress());
    note("keeps its port", () -> address(connected).getPort() == port);
    stranger.send(bytes("stranger"), at(HOST, connected));
    note("from anyone", () -> receive(connected));
  }

  private void closedPorts() throws IOException {
    DatagramChannel peer = bound(HOST);
    // A socket that is connected elsewhere keeps the port from other processes.
    DatagramChannel deaf = bound(HOST).connect(address(peer));
    DatagramChannel connected = bound(HOST).connect(address(deaf));
    note("write", () -> connected.write(bytes("a")));
    note("receive", () -> receive(connected));
    note("reported once", () -> connected.read(ByteBuffer.allocate(1)));
    note("write again", () -> connected.write(bytes("b")));
    note("write after the error", () -> await(connected).write(bytes("c")));
    DatagramChannel unconnected = bound(HOST);
    unconnected.send(bytes("d"), address(deaf));
    peer.send(bytes("no error"), address(unconnected));
    note("unconnected", () -> receive(unconnected));
  }

  private void broadcasts() throws IOException {
    DatagramChannel one = reusing().bind(new InetSocketAddress(0));
    DatagramChannel other = reusing().bind(address(one));
    DatagramChannel sender = bound(HOST);
    note("bind", () -> bound(BROADCAST).isOpen());
    note("not permitted", () -> sender.send(bytes("a"), at(BROADCAST, one)));
    note(
        "permitted",
        () -> sender.setOption(SO_BROADCAST, true).send(bytes("b"), at(BROADCAST, one)));
    note("both", () -> receive(one) + receive(other));
  }

  private void multicasts() throws IOException {
    NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.getByName(HOST));
    InetAddress group = InetAddress.getByName(GROUP);
    DatagramChannel member = reusing().bind(new InetSocketAddress(group, 0));
    DatagramChannel late = reusing().bind(address(member));
    DatagramChannel first = multicaster(HOST, loopback);
    DatagramChannel second = multicaster(OTHER_HOST, loopback);
    note("interface", () -> first.getOption(IP_MULTICAST_IF).getName());

    MembershipKey key = member.join(group, loopback);
    first.send(bytes("before"), address(member));
    note("member", () -> receive(member));
    late.join(group, loopback, InetAddress.getByName(OTHER_HOST));
    first.send(bytes("first"), address(member));
    second.send(bytes("second"), address(member));
    note("any source", () -> receive(member) + receive(member));
    note("one source", () -> receive(late));

    key.block(InetAddress.getByName(HOST));
    first.send(bytes("blocked"), address(member));
    second.send(bytes("passes"), address(member));
    note("blocked", () -> receive(member) + receive(late));

    key.drop();
    second.send(bytes("left"), address(member));
    note("stays", () -> receive(late));
    member.join(group, loopback);
    first.setOption(IP_MULTICAST_LOOP, false).send(bytes("no loop"), address(member));
    note("joined again", () -> receive(member));
  }

  private DatagramChannel multicaster(String host, NetworkInterface loopback) throws IOException {
    return bound(host).setOption(IP_MULTICAST_IF, loopback).setOption(IP_MULTICAST_TTL, 0);
  }

  private DatagramChannel open() throws IOException {
    DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
    channels.add(channel);
    channel.configureBlocking(false);
    return channel;
  }

  private DatagramChannel reusing() throws IOException {
    return open().setOption(SO_REUSEADDR, true);
  }

  private DatagramChannel bound(String host) throws IOException {
    return open().bind(new InetSocketAddress(host, 0));
  }

  private static InetSocketAddress address(DatagramChannel channel) throws IOException {
    return (InetSocketAddress) channel.getLocalAddress();
  }

  private static InetSocketAddress at(String host, DatagramChannel channel) throws IOException {
    return new InetSocketAddress(host, address(channel).getPort());
  }

  private static DatagramChannel await(DatagramChannel channel) throws IOException {
    try (Selector selector = Selector.open()) {
      channel.register(selector, SelectionKey.OP_READ);
      if (selector.select(30_000) == 0) {
        throw new AssertionError("nothing arrived");
      }
    }
    return channel;
  }

  private static String receive(DatagramChannel channel) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(10);
    InetSocketAddress source = (InetSocketAddress) await(channel).receive(buffer);
    return "'" + InGuest.text(buffer) + "' from " + source.getAddress().getHostAddress();
  }

  private void note(String what, Callable<Object> call) {
    try {
      results.add(what + ": " + call.call());
    } catch (Exception e) {
      results.add(what + ": " + e);
    }
  }
}
