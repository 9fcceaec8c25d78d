package dev.faultline.program.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.system.ProgramDeployment;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.capability.CodeProfiler;
import dev.faultline.trace.CodeProfile;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run whose worker simulates ahead must equal the same run in lockstep. */
@Tag("system")
class RunAheadTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final NodeId SERVER = NodeId.of("n1");
  private static final String SCENARIO =
      """
      duration: 3s
      system:
        protocol: program
        nodes: 3
        config: { main: %1$s, client: { main: %1$s } }
        upgrade: { properties: { version: "2" } }
      workload: { clients: 2, rate: 30/s, timeout: 200ms, mix: { put: 100%% } }
      checks: [program]
      """
          .formatted(Appender.class.getName());

  /** Appends to a file for each connection, and answers with the file's size. */
  public record Appender(List<String> servers) implements ClientAdapter<KvOperation, KvResult> {
    public static void main(String[] arguments) throws IOException {
      Path file = Path.of("/log");
      try (ServerSocket listener = new ServerSocket(7)) {
        while (true) {
          try (Socket socket = listener.accept()) {
            socket.getInputStream().read();
            Files.writeString(
                file,
                System.getProperty("version", "first"),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC);
            socket.getOutputStream().write((int) Files.size(file));
          } catch (IOException e) {
            System.out.println(e);
          }
        }
      }
    }

    @Override
    public KvResult invoke(KvOperation operation) throws IOException {
      try (Socket socket = new Socket(servers.getFirst(), 7)) {
        socket.getOutputStream().write(0);
        socket.getInputStream().read();
        return new KvResult.Written();
      }
    }
  }

  private static Scenario scenario(String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(SCENARIO, "test.yaml", List.of(overrides));
  }

  private static Simulation start(boolean inLockstep, String... overrides) {
    return start(inLockstep, options -> options, overrides);
  }

  /** Starts a run as campaigns do. */
  private static Simulation startProfiled(boolean inLockstep, String... overrides) {
    return start(
        inLockstep, options -> options.observing(new CodeProfiler(CodeProfile.empty())), overrides);
  }

  private static Simulation start(
      boolean inLockstep, UnaryOperator<Options> change, String... overrides) {
    PreparedRun run = scenario(overrides).prepare(PROTOCOLS);
    RunSettings settings = run.settings();
    Options options = change.apply(run.options().withContents(true));
    // A worker cannot be given an object that makes the choices.
    return new Simulation(
        run.deployment(),
        settings,
        inLockstep
            ? options.choosing(settings.chance().choices(settings.seed(), settings.duration()))
            : options);
  }

  /**
   * @param commands those that the worker received during the fault phase
   */
  private record Counted(RunResult result, long commands) {}

  private static Counted counting(Supplier<Simulation> start) {
    WorkerPool.Lease lease = WorkerPool.SHARED.acquire(List.of());
    try {
      long before = lease.worker.commandsSent();
      Simulation run = start.get();
      run.runFaultPhaseWhile(() -> true);
      long commands = lease.worker.commandsSent() - before;
      return new Counted(run.run(), commands);
    } finally {
      WorkerPool.SHARED.release(lease);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload.open=3",
        "system.config.roles={a: {nodes: [n1], dependsOn: b}, b: {nodes: [n2], ready: {port: 7}}}",
        "faults=[{at: 1s, for: 300ms, upgrade: {target: n1}}]",
        "faults=[{each: {disk: before-sync, chance: 10%}, for: 100ms, crash: {target: reporter}}]",
        "faults=[{at: 1s, for: 300ms, pause: {target: n1}}, {at: 1100ms, for: 1s, crash: {target: c1}}]",
        "faults=[{at: 1s, reset: {from: c1, to: n1}}]",
        "faults=[{each: {call: send, chance: 10%}, for: 100ms, stall: {target: reporter}}]",
        "network={regions: {east: [n1, c1], west: [n2, n3, c2]}, latency: 1ms}"
      })
  void theFaultPhaseNeedsNoRoundTrips(String setting) {
    Counted lockstep = counting(() -> startProfiled(true, setting));
    Counted ahead = counting(() -> startProfiled(false, setting));

    assertThat(ahead.result().violations()).isEmpty();
    assertThat(ahead.result().fingerprint()).isEqualTo(lockstep.result().fingerprint());
    assertThat(lockstep.commands()).isGreaterThan(lockstep.result().events() / 2);
    assertThat(ahead.commands()).isEqualTo(1);
  }

  @Test
  void generatedScenariosAndTheirRecordingsNeedNoRoundTrips() {
    Swarm campaign = new Swarm(PROTOCOLS).beyondBudget();
    Scenario base = scenario("fuzz={duration: 2s}", "system.config.startsWithin=100ms");

    for (long seed = 1; seed <= 5; seed++) {
      PreparedRun run = campaign.draw(base, seed).prepare(PROTOCOLS);
      Counted generated =
          counting(() -> new Simulation(run.deployment(), run.settings(), Options.DEFAULT));
      RunSettings recording =
          run.settings().replaying(generated.result().actions(), generated.result().operations());
      Counted replayed =
          counting(() -> new Simulation(run.deployment(), recording, Options.DEFAULT));

      assertThat(List.of(generated.commands(), replayed.commands()))
          .as("commands of seed %d and its recording", seed)
          .containsOnly(1L);
    }
  }

  @Test
  void anInterventionRewindsTheWorker() {
    assertSameAsInLockstep(inLockstep -> {
      Simulation run = start(inLockstep);
      run.runFor(Duration.ofSeconds(1));
      run.crash(SERVER);
      run.runFor(Duration.ofMillis(300));
      run.restart(SERVER);
      return List.of(run.run());
    });
  }

  @Test
  void aRunWhoseFirstRequestDiffersIsNotSimulatedAgain() {
    PreparedRun run = scenario("duration=20h").prepare(PROTOCOLS);
    ProgramDeployment deployment =
        run.deployment().capability(ProgramDeployment.class).orElseThrow();
    ProcessInputEvent start = new ProcessInputEvent.Start(deployment.specs().of(SERVER), List.of());
    WorkerPool.Lease lease = WorkerPool.SHARED.acquire(List.of());
    long before = lease.worker.commandsSent();
    ProcessHost host = deployment.open(run.settings(), run.options());
    try {
      host.call(new WorkerRequest(host.newProcess(), 0, 0, 0, false, CallWatch.NONE, start));

      assertThat(lease.worker.commandsSent() - before)
          .as("the run, the end of its stream, the end of its processes, and the request")
          .isEqualTo(4);
    } finally {
      host.release();
      WorkerPool.SHARED.release(lease);
    }
  }

  @Test
  void twoRunsCanTakeTurnsOnOneThread() {
    assertSameAsInLockstep(inLockstep -> {
      List<Simulation> runs = List.of(start(inLockstep), start(inLockstep, "seed=2"));
      for (int turn = 0; turn < 3; turn++) {
        runs.forEach(run -> run.runFor(Duration.ofMillis(700)));
      }
      return runs.stream().map(Simulation::run).toList();
    });
  }

  @Test
  void aRunThatEndsEarlyStopsItsWorker() {
    assertSameAsInLockstep(inLockstep -> {
      Simulation endless = start(inLockstep, "duration=20h");
      endless.runFor(Duration.ofSeconds(1));
      List<RunResult> results = List.of(endless.finish(), start(inLockstep).run());
      assertThat(WorkerPool.SHARED.isLent()).isFalse();
      return results;
    });
  }

  private static void assertSameAsInLockstep(Function<Boolean, List<RunResult>> runs) {
    assertThat(runs.apply(false).stream().map(RunResult::fingerprint).toList())
        .isEqualTo(runs.apply(true).stream().map(RunResult::fingerprint).toList());
  }
}
