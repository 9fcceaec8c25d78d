package dev.faultline.program.net;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ConnectionResetTest {
  private static final int GREETING = 99;

  /**
   * On n2, greets each connection to the ports 7 and 8, answers each byte with the number of bytes
   * received so far, and never returns.
   */
  private static void serveOnSecondNode() throws IOException {
    if (!host().equals("n2")) {
      return;
    }
    AtomicInteger requests = new AtomicInteger();
    for (int port : List.of(7, 8)) {
      ServerSocket listener = new ServerSocket(port);
      inBackground(() -> {
        while (true) {
          Socket socket = listener.accept();
          inBackground(() -> serve(socket, requests));
        }
      });
    }
    hang();
  }

  private static void serve(Socket socket, AtomicInteger requests) throws IOException {
    try {
      socket.getOutputStream().write(GREETING);
      while (socket.getInputStream().read() >= 0) {
        socket.getOutputStream().write(requests.incrementAndGet());
      }
    } catch (SocketException e) {
      System.out.println(e.getMessage());
    }
  }

  private static Socket connect(int port) throws IOException {
    Socket socket = new Socket("n2", port);
    assertThat(socket.getInputStream().read()).isEqualTo(GREETING);
    return socket;
  }

  private static int ask(Socket socket) throws IOException {
    socket.getOutputStream().write(0);
    return socket.getInputStream().read();
  }

  @GuestTest({TWO_NODES, "faults=[{at: 0s, reset: {from: n1, to: n2, port: 8}}]"})
  void onlyOneMatchingConnectionLosesTheResponseToAProcessedRequest() throws Exception {
    serveOnSecondNode();
    Socket otherPort = connect(7);
    Socket first = connect(8);
    Socket second = connect(8);
    assertThat(ask(otherPort)).isEqualTo(1);
    assertThatThrownBy(() -> ask(first))
        .isInstanceOf(SocketException.class)
        .hasMessage("Connection reset");
    assertThatThrownBy(() -> ask(first)).hasMessage("Broken pipe");
    assertThat(ask(second)).isEqualTo(3);
    assertThat(ask(otherPort)).isEqualTo(4);
  }

  /** Sends a request on a new connection in each of five seconds, and logs the failures. */
  static final class Caller {
    public static void main(String[] args) throws Exception {
      serveOnSecondNode();
      for (int i = 0; i < 5; i++) {
        try (Socket socket = connect(7)) {
          ask(socket);
        } catch (SocketException e) {
          System.out.println("request " + i + " failed");
        }
        Thread.sleep(1000);
      }
      hang();
    }
  }

  @Test
  void aRuleResetsBothEndsAndEachFaultEndsWithItsResponse() {
    ProgramRun run =
        ProgramRun.of(
                Caller.class,
                TWO_NODES,
                "faults=[{every: 2s, from: 500ms, until: 3s, reset: {to: n2}}]")
            .withoutViolation();
    assertThat(run.log())
        .containsExactly(
            "n2 Connection reset",
            "n1 request 1 failed",
            "n2 Connection reset",
            "n1 request 3 failed");
    assertThat(run.result().faults())
        .extracting(FaultSpan::label)
        .containsOnly("reset all → n2: hit n1 → n2:7");
    assertThat(run.result().faults())
        .extracting(fault -> fault.to() / 1_000_000_000)
        .containsExactly(1L, 3L);
    assertThat(run.result().computeIdleFaults()).isEmpty();
  }

  @Test
  void aResetThatMeetsNoResponseIsReported() {
    ProgramRun run =
        ProgramRun.once(
            Caller.class,
            TWO_NODES,
            "faults=[{id: reversed, at: 0s, reset: {from: n2, to: n1}},"
                + " {id: expired, at: 100ms, for: 100ms, reset: {}}]");
    assertThat(run.log()).isEmpty();
    assertThat(run.result().computeIdleFaults())
        .extracting(IdleFault::id)
        .containsExactly("reversed", "expired");
  }
}
