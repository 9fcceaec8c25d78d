package dev.faultline.output.record;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.RunRecording;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.recording.Recording;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.capability.OnDemandNodes;
import dev.faultline.values.Lazy;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assembles the data that {@code report.html} shows for a run. */
public final class ReportPageDataAssembler {
  ReportPageDataAssembler() {}

  /** Returns the page of a recorded run, with Faultline's version and the replay command. */
  public static PageRun of(RunRecording recorded, String version, String replay) {
    CompletedRun run = recorded.run();
    Scenario scenario = run.scenario();
    Protocols protocols = recorded.protocols();
    ExplanationInput account = recorded.account();
    return new PageRun(
        scenario.name(),
        "Faultline " + version,
        scenario.name(),
        scenario.about(),
        expected(run),
        replay,
        LongListTruncator.abbreviated(
            new ScenarioWriter(protocols).print(scenario, Optional.empty())),
        account,
        ExplanationBuilder.of(account),
        ChartThresholds.of(scenario.thresholds()),
        run.names(),
        tiers(recorded.prepared().deployment()),
        run.uncheckedProblems(),
        run.diagnosticsBesideProblems(),
        run.scope(),
        () -> RunSummaryFormatter.forPage(run),
        new Lazy<>(() -> DrawnState.of(account)));
  }

  /** Returns the page of a run, preparing its scenario again. */
  public static PageRun of(
      CompletedRun run, Recording recording, Protocols protocols, String version, String replay) {
    PreparedRun prepared = run.scenario().prepare(protocols);
    return of(new RunRecording(run, recording, prepared, protocols), version, replay);
  }

  /**
   * Maps each server to the first group that contains it, if there are several, and labels the
   * nodes that start on demand.
   */
  private static Map<NodeId, String> tiers(Deployment<?> system) {
    Map<String, List<NodeId>> groups = system.groups();
    Map<NodeId, String> tiers = new HashMap<>();
    if (groups.size() > 1) {
      groups.forEach((name, servers) -> servers.forEach(server -> tiers.putIfAbsent(server, name)));
    }
    system
        .capability(OnDemandNodes.class)
        .ifPresent(
            services -> services.onDemandNodes().forEach(node -> tiers.put(node, "service")));
    return tiers;
  }

  private static String expected(CompletedRun run) {
    if (run.scenario().expect() instanceof Expectation.Pass && run.errors().isEmpty()) {
      return "";
    }
    return run.asExpected() ? "as expected" : "not as expected";
  }

  /** Writes the page of one run into a folder. */
  public static void write(Path folder, PageRun run) throws IOException {
    ReportPage.write(
        folder.resolve(ReportPage.FILE), run.scenario(), List.of(PackedRun.of(run, 1)));
  }
}
