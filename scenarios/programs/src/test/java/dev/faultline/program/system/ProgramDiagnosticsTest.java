package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.history.Outcome;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.ProgramRun;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.RunResult;
import java.io.File;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ProgramDiagnosticsTest {

  /** Answers until its first restart, after which it waits for a permit that never comes. */
  static final class Server {
    public static void main(String[] arguments) throws Exception {
      new IllegalArgumentException("logged at every start").printStackTrace();
      Executors.newSingleThreadExecutor().execute(() -> {});
      Callable<Void> housekeeping = Server::housekeeping;
      var unused = Executors.newSingleThreadExecutor().submit(housekeeping);
      ServerSocket listener = new ServerSocket(7000);
      if (!new File("/started").createNewFile()) {
        new IllegalStateException("stale lock").printStackTrace();
        recover();
      }
      while (true) {
        listener.accept().close();
      }
    }

    private static Void housekeeping() throws InterruptedException {
      Thread.sleep(Long.MAX_VALUE);
      return null;
    }

    private static void recover() {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  public record Adapter(List<String> servers) implements ClientAdapter<KvOperation, KvResult> {
    @Override
    public KvResult invoke(KvOperation operation) throws Exception {
      try (Socket socket = new Socket(servers.getFirst(), 7000)) {
        socket.getInputStream().read();
      }
      return new KvResult.Written();
    }
  }

  private static RunResult run(String... overrides) {
    Stream<String> common =
        Stream.of(
            "duration=3s",
            "system.nodes=2",
            "system.config.recoversWithin=1s",
            "system.config.client.main=" + Adapter.class.getName(),
            "workload={clients: 1, rate: 2/s, timeout: 2s, mix: {put: 100%}}");
    return ProgramRun.once(
            Server.class, Stream.concat(common, Stream.of(overrides)).toArray(String[]::new))
        .result();
  }

  @Test
  void aLivenessFailureShowsWhatDiffersFromAHealthyRun() {
    RunResult result = run("faults=[{at: 1s, for: 1s, kill: {target: all}}]");
    assertThat(result.violations()).extracting("check").containsExactly("liveness");
    assertThat(result.notes().diagnosis())
        .contains(
            "first unusual exception: n1 at 2.000 s",
            "stale lock",
            "2 threads of n1, n2 wait, such as \"main\"",
            "Server.recover",
            "Adapter.invoke")
        .doesNotContain("every start", "housekeeping", "ThreadPoolExecutor");
  }

  @Test
  void aRunWithProgressHasNoDiagnosis() {
    assertThat(run().notes().diagnosis()).isEmpty();
  }

  @Test
  void aDependencyThatNeverGetsReadyIsExplained() {
    String[] waiting = {
      "system.config.dependsOn=db", "system.config.roles.db={nodes: [n2], ready: {port: 7001}}"
    };
    String reason =
        "n1 never started: it waits for db: n2 does not listen on port 7001, only on 7000";
    assertThat(run(waiting).notes().diagnosis()).startsWith(reason);
    RunResult unchecked = run(waiting[0], waiting[1], "recovery=false");
    assertThat(unchecked.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(unchecked.undecided()).startsWith(reason);
    assertThat(unchecked.notes().diagnosis()).contains("every start");
  }

  @Test
  void aClientHoldsItsOperationUntilTheServersAreReady() {
    String slowStep =
        "{main: " + StartSequenceTest.Script.class.getName() + ", args: [sleep 1000]}";
    RunResult result =
        run(
            "system.config.init=" + slowStep,
            "system.config.ready={port: 7000}",
            "system.config.client.dependsOn=servers",
            "operations=[{at: 100ms, client: c1, put: {key: k1, value: a}}]");
    assertThat(result.history().getFirst().outcome()).isInstanceOf(Outcome.Ok.class);
  }
}
