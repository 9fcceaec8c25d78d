package dev.faultline.cli.command.run;

import dev.faultline.execution.FirstRun;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.tree.SecretKeyDetector;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code replay}: the settings to change, if any, and the output. */
final class WhatIfOptions {
  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description =
          "replays with this setting changed and compares the two runs: --set"
              + " system.config.heartbeat=20ms; can be repeated")
  List<String> settings = List.of();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "with --set: writes to DIR/<name>/what-if-seed-<n>/",
        "(default: faultline-out)"
      })
  private @Nullable Path out;

  @Option(
      names = "--no-files",
      description = "with --set: writes nothing (a plain replay never writes files)")
  boolean noFiles;

  @Option(names = "--open", description = "with --set: opens report.html in the browser")
  boolean open;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--json", description = "prints the result as one JSON object")
  boolean json;

  boolean changesSettings() {
    return !settings.isEmpty();
  }

  boolean givesSecrets() {
    return settings.stream()
        .anyMatch(setting -> setting.contains("$" + SecretKeyDetector.VARIABLE_PREFIX));
  }

  /** Rejects the options for files where none would be written. */
  void check() {
    if ((out != null || open) && !changesSettings()) {
      throw new ScenarioException(
          (open ? "--open" : "--out") + " requires --set: a plain replay writes no files");
    }
    BrowserLauncher.requireFiles(open, noFiles, spec);
  }

  Path out() {
    return out == null ? Path.of("faultline-out") : out;
  }

  /** Returns the runner of both replays. Only a what-if replay writes files. */
  FirstRun.Runner runner() {
    return FirstRun.runner(changesSettings() && !noFiles, 2);
  }
}
