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
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Tag;

@Tag("system")
class ConnectionFaultsTest {

  private static final String CRASH = "faults=[{at: 1s, for: 200s, crash: {target: n2}}]";
  private static final String PARTITION = "faults=[{at: 1s, for: 10s, partition: [[n1], [n2]]}]";

  /**
   * Returns a connection on n1. On n2 it never returns: it answers the first byte of each
   * connection with that connection's number.
   */
  private static Socket connect() throws IOException {
    if (host().equals("n2")) {
      ServerSocket listener = new ServerSocket(7);
      for (int i = 1; ; i++) {
        Socket socket = listener.accept();
        int number = i;
        inBackground(() -> {
          socket.getInputStream().read();
          socket.getOutputStream().write(number);
        });
      }
    }
    return new Socket("n2", 7);
  }

  private static int ask(Socket socket) throws IOException {
    socket.getOutputStream().write(0);
    return socket.getInputStream().read();
  }

  private static long millisToFail(String message, InGuest.Action call) throws Exception {
    return millisOf(() -> assertThatThrownBy(call::run).hasMessageContaining(message));
  }

  @GuestTest({TWO_NODES, "faults=[{at: 1s, for: 1s, kill: {target: n2}}]"})
  void aKilledProcessResetsAndRefuses() throws Exception {
    assertThat(millisToFail("Connection reset", connect().getInputStream()::read))
        .isBetween(990L, 1010L);
    assertThat(millisToFail("Connection refused", () -> connect())).isEqualTo(2);
    Thread.sleep(2000);
    assertThat(ask(connect())).isEqualTo(1);
  }

  @GuestTest({TWO_NODES, CRASH})
  void aCrashedMachineIsSilentUntilItIsBack() throws Exception {
    Socket socket = connect();
    socket.setSoTimeout(10_000);
    assertThatThrownBy(() -> socket.getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
    assertThat(millisToFail("Connection timed out", () -> connect())).isEqualTo(127_000);
    Thread.sleep(70_000);
    assertThat(ask(connect())).isEqualTo(1);
    assertThatThrownBy(() -> ask(socket)).hasMessageContaining("Connection reset");
  }

  @GuestTest({TWO_NODES, "faults=[{at: 55s, for: 200s, crash: {target: n2}}]"})
  void keepaliveFindsACrashedPeer() throws Exception {
    Socket socket = connect();
    socket.setKeepAlive(true);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
    assertThat(millisToFail("Connection timed out", socket.getInputStream()::read))
        .isBetween(66_000L, 66_100L);
  }

  @GuestTest({TWO_NODES, CRASH})
  void aBlockedWriterFindsARestartedPeer() throws Exception {
    OutputStream out = connect().getOutputStream();
    assertThatThrownBy(() -> out.write(new byte[500_000])).isInstanceOf(SocketException.class);
  }

  @GuestTest({TWO_NODES, PARTITION})
  void aPartitionDelaysData() throws Exception {
    Socket socket = connect();
    Thread.sleep(2000);
    assertThat(millisOf(() -> assertThat(ask(socket)).isEqualTo(1))).isBetween(9000L, 20_000L);
  }

  @GuestTest({TWO_NODES, PARTITION})
  void abandonedAndRepeatedAttemptsAreNotAccepted() throws Exception {
    assertThat(ask(connect())).isEqualTo(1);
    Thread.sleep(2000);
    assertThatThrownBy(() -> new Socket().connect(new InetSocketAddress("n2", 7), 1500))
        .isInstanceOf(SocketTimeoutException.class);
    assertThat(ask(connect())).isEqualTo(2);
    assertThat(ask(connect())).isEqualTo(3);
  }

  @GuestTest({TWO_NODES, "faults=[{at: 1s, for: 9s, stop: {target: n2}}]"})
  void whatWasWrittenArrivesAfterAnExit() throws Exception {
    if (host().equals("n2")) {
      new ServerSocket(7).accept().getOutputStream().write(pattern(250_000));
      return;
    }
    Socket socket = connect();
    Thread.sleep(2000);
    assertThat(socket.getInputStream().readAllBytes()).isEqualTo(pattern(250_000));
  }
}
