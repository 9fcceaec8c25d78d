package dev.faultline.output.record;

import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.story.Story;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A run of a scenario, recorded up to its first violation, and what is told of it. */
record Told(CompletedRun run, Recording recording, PageRun page) {
  private static final Protocols PROTOCOLS = Protocols.installed();

  /** A scenario of the library. */
  static Told library(String name) {
    return of(Path.of("../library").resolve(name + ".yaml"));
  }

  /** A scenario by its text. */
  static Told text(String text) {
    try {
      Path file = Files.createTempFile("scenario", ".yaml");
      try {
        return of(Files.writeString(file, text));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Told of(Path file) {
    RunRecording recorded = execution(file).record(Progress.NONE);
    return new Told(
        recorded.run(),
        recorded.recording(),
        ReportPageDataAssembler.of(recorded, "9.9", "./faultline run it"));
  }

  private static Execution execution(Path file) {
    Scenario scenario = new ScenarioLoader(PROTOCOLS).load(file, List.of());
    return new Execution(scenario, PROTOCOLS, false);
  }

  /** The same scenario once more, for those who watch it in another way. */
  Execution again() {
    return new Execution(run.scenario(), PROTOCOLS, false);
  }

  Story story() {
    return page.story();
  }

  Violation violation() {
    return run.result().violations().getFirst();
  }
}
