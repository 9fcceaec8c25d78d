package dev.faultline.program.net;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.millisOf;
import static dev.faultline.program.InGuest.pattern;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("system")
class SocketsTest {

  /** Both ends of a connection within the node. */
  private record Ends(Socket client, Socket server) {
    static Ends open() throws IOException {
      try (ServerSocket listener = new ServerSocket(0)) {
        return new Ends(new Socket("localhost", listener.getLocalPort()), listener.accept());
      }
    }
  }

  @GuestTest({TWO_NODES, "network.loss=10%"})
  void aStreamIsEchoedAcrossAHalfCloseAndALossyNetwork() throws Exception {
    if (host().equals("n2")) {
      try (Socket socket = new ServerSocket(7).accept()) {
        assertThat(socket.getInetAddress().getHostName()).isEqualTo("n1");
        socket.getOutputStream().write(socket.getInputStream().readAllBytes());
      }
      return;
    }
    Socket socket = new Socket("n2", 7);
    socket.getOutputStream().write(pattern(600_000));
    socket.shutdownOutput();
    assertThat(socket.getInputStream().readAllBytes()).isEqualTo(pattern(600_000));
  }

  @GuestTest
  void urgentDataIsDiscardedAndRevealsAClosedPeer() throws Exception {
    Ends ends = Ends.open();
    ends.client().sendUrgentData(1);
    ends.client().getOutputStream().write(2);
    assertThat(ends.server().getInputStream().read()).isEqualTo(2);

    ends.server().close();
    assertThat(ends.client().getInputStream().read()).isEqualTo(-1);
    ends.client().sendUrgentData(1);
    Thread.sleep(1);
    assertThatThrownBy(() -> ends.client().sendUrgentData(1)).isInstanceOf(IOException.class);
  }

  @GuestTest
  void timeoutsLeaveTheSocketUsable() throws Exception {
    ServerSocket listener = new ServerSocket(7);
    listener.setSoTimeout(300);
    assertThat(
            millisOf(() ->
                assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class)))
        .isEqualTo(300);
    Socket client = new Socket("n1", 7);
    client.setSoTimeout(200);
    assertThat(
            millisOf(() ->
                assertThatThrownBy(client.getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class)))
        .isEqualTo(200);
    listener.accept().getOutputStream().write(5);
    assertThat(client.getInputStream().read()).isEqualTo(5);
  }

  @GuestTest("system.config.partialReads=100%")
  void readsCanBePartial() throws Exception {
    Ends ends = Ends.open();
    ends.client.getOutputStream().write(new byte[100]);
    int count = ends.server.getInputStream().read(new byte[100]);
    assertThat(count).isBetween(1, 99);
    assertThat(ends.server.getInputStream().available()).isEqualTo(100 - count);
  }

  @GuestTest
  void aWriterBlocksUntilThereIsRoom() throws Exception {
    Ends ends = Ends.open();
    Thread writer = inBackground(() -> ends.client.getOutputStream().write(new byte[500_000]));
    assertThat(writer.join(Duration.ofSeconds(5))).isFalse();
    ends.server.setReceiveBufferSize(500_000);
    writer.join();
  }

  @GuestTest
  void closingWithUnreadDataResets() throws Exception {
    // Unlike a channel, a Socket sends a FIN before it closes.
    ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(7));
    Socket client = new Socket("n1", 7);
    client.getOutputStream().write(1);
    Thread.sleep(1);
    listener.accept().close();
    assertThatThrownBy(() -> client.getInputStream().read())
        .hasMessageContaining("Connection reset");
  }

  @GuestTest
  void aLingerTimeOfZeroResets() throws Exception {
    Ends ends = Ends.open();
    ends.server.setSoLinger(true, 0);
    ends.server.close();
    Thread.sleep(1);
    assertThatThrownBy(() -> ends.client.getOutputStream().write(1))
        .hasMessageContaining("Connection reset by peer");
    assertThatThrownBy(() -> ends.client.getOutputStream().write(1))
        .hasMessageContaining("Broken pipe");
  }

  @GuestTest
  void onlyTheSecondWriteToAClosedPeerFails() throws Exception {
    Ends ends = Ends.open();
    ends.server.close();
    assertThat(ends.client.getInputStream().read()).isEqualTo(-1);
    ends.client.getOutputStream().write(1);
    Thread.sleep(1);
    assertThatThrownBy(() -> ends.client.getOutputStream().write(1))
        .hasMessageContaining("Broken pipe");
  }

  @GuestTest
  void closingEndsBlockedCalls() throws Exception {
    for (Thread.Builder kind : List.<Thread.Builder>of(Thread.ofPlatform(), Thread.ofVirtual())) {
      Socket socket = Ends.open().client;
      ServerSocket listener = new ServerSocket(7);
      List<Thread> blocked =
          Stream.<InGuest.Action>of(
                  listener::accept,
                  socket.getInputStream()::read,
                  () -> socket.getOutputStream().write(new byte[500_000]))
              .map(call ->
                  inBackground(
                      kind,
                      () -> assertThatThrownBy(call::run).isInstanceOf(SocketException.class)))
              .toList();
      Thread.sleep(10);
      socket.close();
      listener.close();
      for (Thread thread : blocked) {
        thread.join();
      }
    }
  }

  @GuestTest
  void anInterruptEndsOnlyTheReadOfAVirtualThread() throws Exception {
    InputStream first = Ends.open().client.getInputStream();
    InputStream second = Ends.open().client.getInputStream();
    Thread platform = inBackground(first::read);
    Thread virtual =
        inBackground(
            Thread.ofVirtual(),
            () -> assertThatThrownBy(second::read).hasMessage("Closed by interrupt"));
    Thread.sleep(10);
    platform.interrupt();
    virtual.interrupt();
    virtual.join();
    assertThat(platform.join(Duration.ofSeconds(1))).isFalse();
  }

  @GuestTest
  void virtualThreadsServeConnections() throws Exception {
    ServerSocket listener = new ServerSocket(7);
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      byte[] message = pattern(1000 * i);
      inBackground(
          Thread.ofVirtual(),
          () -> {
            try (Socket socket = listener.accept()) {
              socket.getInputStream().transferTo(socket.getOutputStream());
            }
          });
      clients.add(
          inBackground(
              Thread.ofVirtual(),
              () -> {
                try (Socket socket = new Socket("n1", 7)) {
                  socket.getOutputStream().write(message);
                  assertThat(socket.getInputStream().readNBytes(message.length)).isEqualTo(message);
                  System.out.println(socket);
                }
              }));
    }
    for (Thread client : clients) {
      client.join();
    }
  }

  @GuestTest
  void aPortIsInUseUntilItsListenerCloses() throws Exception {
    ServerSocket listener = new ServerSocket(7);
    assertThatThrownBy(() -> new ServerSocket(7, 0, InetAddress.getLocalHost()))
        .hasMessageContaining("Address already in use");
    Socket unaccepted = new Socket("n1", 7);
    listener.close();
    assertThatThrownBy(() -> unaccepted.getInputStream().read())
        .hasMessageContaining("Connection reset");
    assertThatThrownBy(() -> new Socket("n1", 7)).hasMessageContaining("Connection refused");
    for (int i = 0; i < 2; i++) {
      new ServerSocket()
          .setOption(StandardSocketOptions.SO_REUSEPORT, true)
          .bind(new InetSocketAddress(7));
    }
    assertThatThrownBy(() -> new ServerSocket(7)).isInstanceOf(BindException.class);
  }

  @GuestTest(TWO_NODES)
  void aListenerOnLoopbackIsPrivate() throws Exception {
    ServerSocket listener = new ServerSocket(7, 0, InetAddress.getLoopbackAddress());
    assertThatThrownBy(() -> new Socket("n2", 7)).hasMessageContaining("Connection refused");
    assertThatThrownBy(
            () -> new ServerSocket(8, 0, InetAddress.getByName(host().equals("n1") ? "n2" : "n1")))
        .hasMessageContaining("Cannot assign requested address");
    assertThat(new Socket("localhost", 7).getLocalSocketAddress())
        .isEqualTo(listener.accept().getRemoteSocketAddress());
  }

  @GuestTest
  void allOptionsCanBeRead() throws Exception {
    Socket socket = Ends.open().client;
    for (SocketOption<?> option : socket.supportedOptions()) {
      assertThat((Object) socket.getOption(option)).isNotNull();
    }
    socket.setTcpNoDelay(true);
    assertThat(socket.getTcpNoDelay()).isTrue();
  }
}
