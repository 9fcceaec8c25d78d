package dev.faultline.program.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.system.ProgramDeployment;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("system")
@Isolated
class LockstepNoticeTest {
  private final PreparedRun run =
      new ScenarioLoader(Protocols.installed())
          .parse(
              "{duration: 1s, system: {protocol: program, nodes: 1, config: {main: "
                  + WorkerJvmConnectionTest.Silent.class.getName()
                  + "}}}",
              "test.yaml",
              List.of())
          .prepare(Protocols.installed());
  private final ProgramDeployment deployment =
      run.deployment().capability(ProgramDeployment.class).orElseThrow();
  private final PrintStream original = System.err;
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  private record Delete(UUID id) {}

  @BeforeEach
  void captureErrors() {
    System.setErr(new PrintStream(errors, true, UTF_8));
  }

  @AfterEach
  void restoreErrors() {
    System.setErr(original);
  }

  @Test
  void aPlanThatCannotBeEncodedIsReportedOnce() {
    PlannedOperation operation =
        new PlannedOperation(Duration.ZERO, NodeId.of("c1"), new Delete(new UUID(0, 0)));
    RunSettings settings = run.settings().replaying(List.of(), List.of(operation));

    deployment.open(settings, run.options());
    deployment.open(settings, run.options());

    assertThat(notices()).singleElement().asString().contains("slower", "java.util.UUID");
  }

  @Test
  void anExceptionOfTheWorkersSimulationIsReportedOnce() {
    for (Object noPlan : List.of("text", 1)) {
      start(
          new RemoteProcessHost(List.of(), Optional.of(WireEncoder.toText(noPlan)), List.of()),
          CallWatch.NONE);
    }

    assertThat(notices()).singleElement().asString().contains("slower", "ClassCastException");
  }

  @Test
  void aDivergenceIsReportedOnlyInACampaign() {
    start(deployment.open(run.settings(), run.options()), CallWatch.NONE);
    assertThat(notices()).isEmpty();

    start(deployment.open(run.settings(), run.options()), new CallWatch(List.of(), true));
    assertThat(notices()).singleElement().asString().contains("slower", "diverged");
  }

  /** Makes a request that no simulation of the run makes. */
  private void start(ProcessHost host, CallWatch watch) {
    ProcessInputEvent start =
        new ProcessInputEvent.Start(deployment.specs().of(NodeId.of("n1")), List.of());
    try {
      host.call(new WorkerRequest(host.newProcess(), 0, 0, 0, false, watch, start));
    } finally {
      host.release();
    }
  }

  private List<String> notices() {
    return errors.toString(UTF_8).lines().toList();
  }
}
