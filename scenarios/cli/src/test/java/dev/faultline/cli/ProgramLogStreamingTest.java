package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.output.record.PartialLogWriter;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.terminal.RunProgressReporter;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Simulation;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a run of programs shows before it has ended. */
@Tag("system")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ProgramLogStreamingTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String CRASH = "faults=[{at: 2s, for: 200ms, crash: {target: n1}}]";

  private final Execution execution = execution("faults=[]");

  private static Execution execution(String faults) {
    List<String> overrides =
        List.of(faults, "system.config.classpath=['" + ProgramShell.CLASSES + "']");
    return new Execution(
        new ScenarioLoader(PROTOCOLS).parse(ProgramShell.SCENARIO, "store.yaml", overrides),
        PROTOCOLS,
        false);
  }

  @Test
  void logsAreOnTheDiskDuringTheOnlyRun(@TempDir Path out) {
    PartialLogWriter logs =
        new PartialLogWriter(
            new RunFolder(out, "store", 1),
            e -> {
              throw new UncheckedIOException(e);
            });
    List<Simulation> runs = new ArrayList<>();
    Execution counted = execution.withListener((scenario, run) -> run.ifPresent(runs::add));
    List<String> early = new ArrayList<>();
    FirstRun first =
        FirstRun.ofPrograms(
            counted, logs, share -> early.add(Shell.read(logs.folder().resolve("n1.log"))));
    RunFolder.Contents contents = RunRecorder.record(first, counted, false, "1", "", Progress.NONE);

    assertThat(early.getFirst()).contains("n1 | serving");
    assertThat(contents.page()).isPresent();
    assertThat(runs).hasSize(1);
  }

  @Test
  void aSlowRunReportsItsProgress() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    try (RunProgressReporter progress =
        new RunProgressReporter(lines::add, Duration.ofMillis(50), Optional.of("note"))) {
      assertThat(lines.take()).isEqualTo("note");
      assertThat(lines.take()).endsWith("starting the programs");
      execution.withListener(progress).run(Progress.NONE);
      assertThat(nextReport(lines)).contains("of the recovery phase simulated", "events");
      progress.ended();
      assertThat(nextReport(lines)).contains("running without faults");
    }
  }

  /** Skips a report that may have been begun earlier. */
  private static String nextReport(BlockingQueue<String> lines) throws InterruptedException {
    lines.clear();
    lines.take();
    return lines.take();
  }

  @Test
  void aViolationIsPrintedBeforeTheRestOfTheSummary(@TempDir Path folder) {
    List<String> flushed = new ArrayList<>();
    StringWriter out =
        new StringWriter() {
          @Override
          public void flush() {
            flushed.add(toString());
          }
        };
    Shell shell = Shell.in(folder);
    Shell.Answer answer =
        shell.run(
            out,
            "run",
            shell.write("store.yaml", ProgramShell.SCENARIO).toString(),
            "--classpath=" + ProgramShell.CLASSES,
            "--no-files",
            "--set=system.config.properties={sync: 'false'}",
            "--set=" + CRASH);

    assertThat(flushed.stream().filter(text -> !text.isEmpty()))
        .first()
        .asString()
        .startsWith("VIOLATION")
        .contains("linearizable")
        .doesNotContain("fingerprint");
    assertThat(answer.out()).containsOnlyOnce("VIOLATION").contains("fingerprint");
  }

  @Test
  void onlyARunWithFaultsAnnouncesItsVerdict() {
    assertThat(RunProgressReporter.earlyVerdict(execution(CRASH).run(Progress.NONE).result()))
        .contains("the verdict is PASS");
    assertThat(RunProgressReporter.earlyVerdict(execution.run(Progress.NONE).result())).isEmpty();
  }
}
