package dev.faultline.cli.command.run;

import dev.faultline.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What is to be otherwise in a replay, if anything, and how to tell what came of it. */
final class WhatIfOptions {
  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = {
        "what if: replays with this setting, beside the run as it was:",
        "--set system.config.heartbeat=20ms; can be repeated"
      })
  private List<String> settings = List.of();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "with --set: writes to DIR/<name>/what-if-seed-<n>/",
        "(default: faultline-out)"
      })
  private @Nullable Path out;

  @Option(names = "--no-files", description = "writes nothing, as a replay without --set does")
  private boolean noFiles;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  /** Is anything to be otherwise? */
  boolean isAsked() {
    return !settings.isEmpty();
  }

  /** Refuses a place for files that nobody will write. */
  void check() {
    if (out != null && !isAsked()) {
      throw new ScenarioException("--out goes with --set: a replay of what was writes no files");
    }
  }

  List<String> settings() {
    return settings;
  }

  Path out() {
    return out == null ? Path.of("faultline-out") : out;
  }

  boolean noFiles() {
    return noFiles;
  }

  boolean json() {
    return json;
  }
}
