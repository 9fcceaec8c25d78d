package dev.faultline.program.io;

import static dev.faultline.program.InGuest.hang;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ShutdownHooksTest {

  static final class Server {
    public static void main(String[] arguments) throws IOException {
      File marker = new File("running");
      System.out.println(marker.createNewFile() ? "clean" : "unclean");
      marker.deleteOnExit();
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                System.out.println("stopping");
                LockSupport.parkNanos(2_000_000_000);
                System.out.println("stopped");
              }));
      hang();
    }
  }

  private static List<String> logWith(String fault) {
    return ProgramRun.of(Server.class, "faults=[{at: 1s, for: 5s, " + fault + "}]")
        .withoutViolation()
        .log();
  }

  @Test
  void stopRunsHooksAndDeletesFiles() throws Exception {
    assertThat(logWith("stop: {target: n1}"))
        .containsExactly("n1 clean", "n1 stopping", "n1 stopped", "n1 clean");
  }

  @Test
  void aHookEndsWithTheGracePeriod() throws Exception {
    assertThat(logWith("stop: {target: n1, grace: 1s}"))
        .containsExactly("n1 clean", "n1 stopping", "n1 unclean");
  }

  @Test
  void killRunsNoHook() throws Exception {
    assertThat(logWith("kill: {target: n1}")).containsExactly("n1 clean", "n1 unclean");
  }
}
