package dev.faultline.benchmark;

import dev.faultline.cli.record.ReportPageDataAssembler;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.PageRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Prints how long a run takes in a JVM that has just started, as users have it, and how much longer
 * it takes to record it again and to write its page. One line; start it several times.
 *
 * <p>Arguments: the scenario file, and overrides of its settings.
 */
public final class PageBenchmark {
  private PageBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    Protocols protocols = Protocols.installed();
    List<String> overrides = List.of(arguments).subList(1, arguments.length);
    Scenario scenario = new ScenarioLoader(protocols).load(Path.of(arguments[0]), overrides);
    Execution execution = new Execution(scenario, protocols, false);
    long start = System.nanoTime();
    CompletedRun run = execution.run(Progress.NONE);
    long ran = System.nanoTime();
    Recording recording = execution.record(Progress.NONE).recording();
    long recorded = System.nanoTime();
    Path folder = Files.createTempDirectory("faultline-page-");
    PageRun page = ReportPageDataAssembler.of(run, recording, protocols, "benchmark", "");
    ReportPageDataAssembler.write(folder, page);
    long written = System.nanoTime();
    Path file = folder.resolve("report.html");
    System.out.printf(
        Locale.ROOT,
        "%,d events: run %.2f s, recorded again %.2f s, page %.2f s, %.2f MB%n",
        run.result().events(),
        (ran - start) / 1e9,
        (recorded - ran) / 1e9,
        (written - recorded) / 1e9,
        Files.size(file) / 1e6);
    Files.delete(file);
    Files.delete(folder);
  }
}
