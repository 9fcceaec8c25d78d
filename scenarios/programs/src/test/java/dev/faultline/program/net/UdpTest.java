package dev.faultline.program.net;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.millisOf;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.IdleFault;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class UdpTest {
  private static final String THREE_NODES = "system.nodes=3";
  private static final InetSocketAddress GROUP = new InetSocketAddress("239.1.2.3", 7);

  @Test
  void socketsOnTheLoopbackInterfaceHaveTheResultsAndErrorsOfLinux() throws Exception {
    assertThat(ProgramRun.of(LoopbackDatagrams.class).withoutViolation().log())
        .containsExactlyElementsOf(
            LoopbackDatagrams.run().stream().map(result -> "n1 " + result).toList());
  }

  private static void send(DatagramSocket socket, String text, String host, int port)
      throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    socket.send(new DatagramPacket(bytes, bytes.length, new InetSocketAddress(host, port)));
  }

  private static DatagramPacket receive(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[100], 100);
    socket.receive(packet);
    return packet;
  }

  private static String text(DatagramPacket packet) {
    return new String(packet.getData(), 0, packet.getLength(), UTF_8);
  }

  /** Returns what arrives until there is a second of silence. */
  private static List<String> drain(DatagramSocket socket) throws IOException {
    socket.setSoTimeout(1000);
    List<String> texts = new ArrayList<>();
    try {
      while (true) {
        texts.add(text(receive(socket)));
      }
    } catch (SocketTimeoutException silence) {
      return texts;
    }
  }

  /** Answers each datagram with the node's name and the text, and never returns. */
  private static void echo(DatagramSocket socket) throws IOException {
    while (true) {
      DatagramPacket packet = receive(socket);
      send(socket, host() + text(packet), packet.getAddress().getHostAddress(), packet.getPort());
    }
  }

  /** Returns on n1 the numbers that arrive of the 200 that n2 sends it. */
  private static List<Integer> numbersFromSecondNode() throws Exception {
    DatagramSocket socket = new DatagramSocket(7);
    if (host().equals("n2")) {
      for (int i = 0; i < 200; i++) {
        Thread.sleep(1);
        send(socket, "" + i, "n1", 7);
      }
      hang();
    }
    return drain(socket).stream().map(Integer::valueOf).toList();
  }

  @GuestTest({TWO_NODES, "network.loss=30%"})
  void lostDatagramsAreNotRetransmitted() throws Exception {
    assertThat(numbersFromSecondNode()).hasSizeBetween(100, 180).isSorted().doesNotHaveDuplicates();
  }

  @GuestTest({TWO_NODES, "network.duplicate=100%", "network.latency=1ms..20ms"})
  void datagramsAreDuplicatedAndReordered() throws Exception {
    List<Integer> numbers = numbersFromSecondNode();
    assertThat(numbers).hasSize(400);
    assertThat(numbers.stream().distinct().toList())
        .hasSize(200)
        .isNotEqualTo(numbers.stream().distinct().sorted().toList());
  }

  @GuestTest({
    TWO_NODES,
    "faults=[{at: 0s, drop: {message: Datagram, count: 2}},"
        + " {at: 100500us, for: 50ms, partition: [[n1], [n2]]}]"
  })
  void faultsLoseDatagramsForGood() throws Exception {
    assertThat(numbersFromSecondNode()).hasSize(148).startsWith(2).doesNotContain(120);
  }

  static final class Numbers {
    public static void main(String[] arguments) throws Exception {
      System.out.println(numbersFromSecondNode().size());
      hang();
    }
  }

  @Test
  void duplicationIsAnEffectOnDatagrams() {
    ProgramRun run =
        ProgramRun.once(
            Numbers.class,
            TWO_NODES,
            "faults=[{at: 0s, duplicate: {count: 3}},"
                + " {at: 100500us, for: 10ms, network: {duplicate: 100%}},"
                + " {id: late, at: 5s, duplicate: {}}]");
    assertThat(run.log()).containsExactly("n1 213");
    assertThat(run.result().computeIdleFaults()).extracting(IdleFault::id).containsExactly("late");
  }

  @GuestTest(THREE_NODES)
  void aMulticastReachesTheCurrentMembers() throws Exception {
    MulticastSocket socket = new MulticastSocket(7);
    socket.joinGroup(GROUP, null);
    if (host().equals("n3")) {
      inBackground(() -> {
        Thread.sleep(500);
        socket.leaveGroup(GROUP, null);
      });
    }
    if (!host().equals("n1")) {
      echo(socket);
    }
    Thread.sleep(10);
    send(socket, "a", GROUP.getHostString(), 7);
    assertThat(drain(socket)).containsExactlyInAnyOrder("a", "n2a", "n3a");
    socket.setOption(IP_MULTICAST_LOOP, false);
    send(socket, "b", GROUP.getHostString(), 7);
    assertThat(drain(socket)).containsExactly("n2b");
    socket.setOption(IP_MULTICAST_LOOP, true).setOption(IP_MULTICAST_TTL, 0);
    send(socket, "c", GROUP.getHostString(), 7);
    assertThat(drain(socket)).containsExactly("c");
  }

  @GuestTest(THREE_NODES)
  void aBroadcastReachesEveryNode() throws Exception {
    DatagramSocket socket = new DatagramSocket(7);
    if (!host().equals("n1")) {
      echo(socket);
    }
    NetworkInterface own = NetworkInterface.getByName("eth0");
    assertThat(own.supportsMulticast()).isTrue();
    Thread.sleep(10);
    send(socket, "a", "255.255.255.255", 7);
    send(socket, "b", own.getInterfaceAddresses().getFirst().getBroadcast().getHostAddress(), 7);
    assertThat(drain(socket)).containsExactlyInAnyOrder("a", "n2a", "n3a", "b", "n2b", "n3b");
  }

  @GuestTest("system.config.unavailable=[java.net.DatagramSocket]")
  void aCallThatIsListedAsUnavailableThrows() throws Exception {
    assertThatThrownBy(DatagramSocket::new)
        .isInstanceOf(SocketException.class)
        .hasMessageContaining("UDP is not simulated");
    DatagramChannel.open().close();
  }

  @GuestTest({
    TWO_NODES,
    "faults=[{at: 10s, for: 10s, kill: {target: n2}}, {at: 30s, for: 10s, crash: {target: n2}}]"
  })
  void aClosedPortAndAKilledProcessAreUnreachableAndACrashedMachineIsSilent() throws Exception {
    DatagramSocket socket = new DatagramSocket(7);
    if (host().equals("n2")) {
      echo(socket);
    }
    socket.connect(new InetSocketAddress("n2", 8));
    send(socket, "a", "n2", 8);
    assertThatThrownBy(() -> receive(socket)).isInstanceOf(PortUnreachableException.class);
    socket.connect(new InetSocketAddress("n2", 7));
    Thread.sleep(15_000);
    send(socket, "b", "n2", 7);
    assertThatThrownBy(() -> receive(socket)).isInstanceOf(PortUnreachableException.class);
    Thread.sleep(10_000);
    send(socket, "c", "n2", 7);
    assertThat(drain(socket)).containsExactly("n2c");
    Thread.sleep(10_000);
    send(socket, "d", "n2", 7);
    assertThat(drain(socket)).isEmpty();
  }

  @GuestTest({TWO_NODES, "faults=[{at: 1s, drop: {message: Data}}]"})
  void aDatagramOvertakesAStalledConnection() throws Exception {
    DatagramSocket socket = new DatagramSocket(7);
    if (host().equals("n2")) {
      new ServerSocket(7);
      echo(socket);
    }
    Socket stream = new Socket("n2", 7);
    Thread.sleep(2000);
    stream.getOutputStream().write(0);
    Thread.sleep(1);
    send(socket, "a", "n2", 7);
    assertThat(millisOf(() -> receive(socket))).isEqualTo(2);
  }

  @GuestTest
  void aFullReceiveBufferDropsTheNewestDatagrams() throws Exception {
    DatagramSocket socket = new DatagramSocket(7);
    socket.setReceiveBufferSize(5000);
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 100; i++) {
        send(socket, "" + i, "localhost", 7);
      }
      assertThat(drain(socket)).hasSize(12).startsWith("0", "1");
    }
  }

  @GuestTest
  void anAddressOfNoNodeIsSilentAndHasTheMtuOfEthernet() throws Exception {
    DatagramSocket socket = new DatagramSocket();
    socket.connect(new InetSocketAddress("192.0.2.1", 7));
    assertThat(socket.getLocalAddress()).isEqualTo(InetAddress.getLocalHost());
    socket.send(new DatagramPacket(new byte[1473], 1473));
    assertThat(drain(socket)).isEmpty();
    socket.setOption(ExtendedSocketOptions.IP_DONTFRAGMENT, true);
    socket.send(new DatagramPacket(new byte[1472], 1472));
    assertThatThrownBy(() -> socket.send(new DatagramPacket(new byte[1473], 1473)))
        .hasMessage("Message too long");
    assertThatThrownBy(() -> new DatagramSocket(new InetSocketAddress("192.0.2.1", 7)))
        .hasMessage("Cannot assign requested address");
  }

  @Test
  void onlyTheAddressesOfClientsNameClients() {
    for (String client : Set.of("c1", "c100", "c7-s2", "c7-s1000")) {
      assertThat(NodeIpAddresses.clientAt(NodeIpAddresses.of(client))).contains(client);
    }
    assertThat(NodeIpAddresses.clientAt(NodeIpAddresses.of("n7"))).isEmpty();
    assertThat(NodeIpAddresses.clientAt(NodeIpAddresses.of(0x0bff_ff00))).isEmpty();
  }

  @GuestTest
  void aBlockedReceiveEndsWithADatagramATimeoutACloseOrAnInterrupt() throws Exception {
    for (Thread.Builder kind : List.of(Thread.ofPlatform(), Thread.ofVirtual())) {
      DatagramSocket socket = new DatagramSocket(7);
      Thread reader =
          inBackground(
              kind,
              () -> {
                assertThat(text(receive(socket))).isEqualTo("a");
                assertThat(millisOf(() -> drain(socket))).isEqualTo(1000);
                socket.setSoTimeout(0);
                assertThatThrownBy(() -> receive(socket)).hasMessage("Socket closed");
              });
      Thread.sleep(100);
      send(socket, "a", "localhost", 7);
      Thread.sleep(2000);
      socket.close();
      reader.join();

      DatagramChannel interrupted = DatagramChannel.open();
      DatagramChannel closed = DatagramChannel.open();
      Thread first = failsToReceive(kind, interrupted, ClosedByInterruptException.class);
      Thread second = failsToReceive(kind, closed, AsynchronousCloseException.class);
      Thread.sleep(100);
      first.interrupt();
      closed.close();
      first.join();
      second.join();
    }
  }

  private static Thread failsToReceive(
      Thread.Builder kind, DatagramChannel channel, Class<?> exception) {
    return inBackground(
        kind,
        () ->
            assertThatThrownBy(() -> channel.receive(ByteBuffer.allocate(1)))
                .isExactlyInstanceOf(exception));
  }
}
