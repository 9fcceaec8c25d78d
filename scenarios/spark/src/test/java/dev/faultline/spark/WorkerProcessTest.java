package dev.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.WorkerLineProtocol;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shell scripts take the place of worker JVMs. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkerProcessTest {
  private static WorkerProcess start(String script) throws IOException {
    return WorkerProcess.start(
        List.of("sh", "-c", "echo " + WorkerLineProtocol.READY + "; " + script));
  }

  @ParameterizedTest
  @CsvSource({"exit 9, JVM_LOST", "kill -KILL $$, EXECUTOR_LOST", "kill -TERM $$, EXECUTOR_LOST"})
  void aKillIsNotAttributedToTheWorker(String end, RemoteTaskRunner.Status status)
      throws IOException {
    WorkerProcess worker = start("read request; " + end);

    assertThat(worker.send("work").await(() -> false).status()).isEqualTo(status);
    assertThat(worker.isRetired()).isTrue();
  }

  @Test
  void aWorkerThatIgnoresACancellationIsKilled() throws IOException {
    WorkerProcess worker = start("while read request; do :; done; exit 9");

    assertThatThrownBy(() -> worker.send("work").await(() -> true))
        .isInstanceOf(InterruptedIOException.class);

    assertThat(worker.send("more").await(() -> false).text()).contains("was killed");
  }
}
