package dev.faultline.program.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.ProgramRun;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;

@Tag("system")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class WorkerJvmConnectionTest {

  /** A server and a client that never answer. */
  public record Silent(List<String> servers) implements ClientAdapter<Object, Object> {
    public static void main(String[] arguments) throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @Override
    public Object invoke(Object operation) throws InterruptedException {
      new CountDownLatch(1).await();
      return operation;
    }
  }

  /** Starts a process that ignores its input, and halts once the test has seen it. */
  public static final class Parent {
    private Parent() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(
          new WorkerProcess(new ProcessBuilder("tail", "-f", "/dev/null")).isAlive());
      Runtime.getRuntime().halt(System.in.read());
    }
  }

  @Test
  void sessionsAndTheFaultFreeRerunAreReleased() {
    ProgramRun run =
        ProgramRun.once(
            Silent.class,
            "duration=1s",
            "system.config.client.main=" + Silent.class.getName(),
            "workload={clients: 1, rate: 20/s, open: 3}");

    assertThat(run.violation().check()).isEqualTo("liveness");
    assertThat(WorkerPool.SHARED.isLent()).isFalse();
  }

  @Test
  void aBugOfTheWorkerIsNotBlamedOnTheGuest() {
    WorkerPool.Lease lease = WorkerPool.SHARED.acquire(List.of());
    WorkerRequest forUnknownProcess =
        new WorkerRequest(-1, 0, 0, 0, false, CallWatch.NONE, new ProcessInputEvent.Wake());
    try {
      assertThatThrownBy(() -> lease.worker.call(forUnknownProcess, Duration.ofMinutes(1)))
          .isInstanceOf(SimulatorFailureException.class)
          .hasMessageContaining("WorkerMain");
    } finally {
      WorkerPool.SHARED.release(lease);
    }
  }

  @Test
  @Timeout(60)
  void onlyAProcessThatWantsNoProcessorIsAsleep() throws IOException {
    WorkerProcess blocked = new WorkerProcess(new ProcessBuilder("cat"));
    WorkerProcess busy =
        new WorkerProcess(new ProcessBuilder("/bin/sh", "-c", "echo; while :; do :; done"));
    try {
      assertThat(busy.output().read()).isEqualTo('\n');
      assertThat(busy.isAsleep()).isFalse();
      while (!blocked.isAsleep() && !Thread.currentThread().isInterrupted()) {
        Thread.onSpinWait();
      }
    } finally {
      blocked.kill();
      busy.kill();
    }
  }

  @Test
  void aBusyWorkerEndsWithItsParent() throws IOException {
    String classes =
        PatchedJdk.location(Parent.class) + ":" + PatchedJdk.location(WorkerProcess.class);
    Process parent =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                classes,
                Parent.class.getName())
            .start();
    assertThat(parent.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("true");
    List<ProcessHandle> children = parent.children().toList();

    parent.destroyForcibly();

    assertThat(children)
        .hasSize(2)
        .allSatisfy(child -> {
          // Where no init process reaps orphans, a dead one remains as a zombie without a command.
          child.onExit().completeOnTimeout(child, 5, TimeUnit.SECONDS).join();
          assertThat(child.info().command()).isEmpty();
        });
  }
}
