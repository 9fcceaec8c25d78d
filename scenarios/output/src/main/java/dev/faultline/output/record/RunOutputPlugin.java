package dev.faultline.output.record;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Adds to a run's JSON object and to its folder. Every provider is asked about every run. */
public interface RunOutputPlugin {
  /** Writes the family's members of the JSON object, if any. */
  default void writeMembers(JsonGenerator json, RunResult result) {}

  /** Returns what adds the family's members to each element of the JSON array {@code faults}. */
  default Consumer<FaultImpact> faultMembers(JsonGenerator json, RunResult result) {
    return impact -> {};
  }

  /** Writes the family's files, if any. */
  default void writeFiles(Path folder, RunFolder.Contents contents) throws IOException {}
}
