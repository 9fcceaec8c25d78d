package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import java.io.File;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ExitsTest {
  private static final String FULL_DISK =
      "faults=[{at: 500ms, for: 1s, disk: {target: n1, full: true}}]";

  /** Exits this many milliseconds after it has found its disk full. */
  static final class GivesUp {
    public static void main(String[] arguments) throws InterruptedException {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> LockSupport.parkNanos(20_000_000_000L)));
      Thread.sleep(1_000);
      Thread.sleep(
          new File("/").getUsableSpace() == 0 ? Long.parseLong(arguments[0]) : Long.MAX_VALUE);
    }
  }

  static final class HalfStarted {
    public static void main(String[] arguments) {
      System.out.println("starting");
      Thread.ofPlatform().start(new Semaphore(0)::acquireUninterruptibly);
      Integer.parseInt("port");
    }
  }

  @Test
  void aDiskErrorExcusesOnlyAPromptExit() {
    ProgramRun.once(GivesUp.class, FULL_DISK, "system.config.args=[100]").withoutViolation();
    assertThat(
            ProgramRun.once(GivesUp.class, FULL_DISK, "system.config.args=[60000]")
                .violation()
                .check())
        .isEqualTo("program/exit");
  }

  @Test
  void aSupervisorDoesNotRestartAProcessThatOutlivesItsMainThread() {
    assertThat(ProgramRun.once(HalfStarted.class).violation().check())
        .isEqualTo("program/exception");
    assertThat(
            ProgramRun.once(HalfStarted.class, "system.config.restartAfter=1s")
                .withoutViolation()
                .log())
        .containsOnlyOnce("n1 starting");
  }
}
