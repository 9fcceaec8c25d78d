package dev.faultline.compat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs commands on stored files, and returns their outputs by name, without wall times, versions
 * and paths. The stored runs never change, so an output changes only with what is reported of them.
 */
final class Outputs {
  /** The case of the outputs that belong to no protocol's recording. */
  static final String OTHERS = "others";

  private static final Release RELEASE = Release.LATEST;
  private static final String GATES =
      "checks=[{ availability: { atLeast: 50%, window: 1s } }, { latency: { p50: '< 1s' } }]";

  private Outputs() {}

  static List<String> protocols() {
    return RELEASE.files("recordings").stream().map(dir -> dir.getFileName().toString()).toList();
  }

  /** The protocols, and {@link #OTHERS}. */
  static List<String> cases() {
    return Stream.concat(protocols().stream(), Stream.of(OTHERS)).toList();
  }

  /** Returns the outputs of a case; commands write their files into the folder. */
  static Map<String, String> of(String name, Path folder) throws IOException {
    return name.equals(OTHERS) ? others(folder) : ofProtocol(name, folder);
  }

  private static Map<String, String> ofProtocol(String protocol, Path folder) throws IOException {
    String recording = recording(protocol);
    String variant = "--with=network.latency=5ms";
    Map<String, String> outputs = new LinkedHashMap<>();
    outputs.put("summary.txt", text("run", recording, "--no-files"));
    outputs.put("result.json", json("run", recording, "--no-files", "--json"));
    outputs.put("comparison.txt", text("compare", recording, variant, "--no-files"));
    outputs.put("comparison.json", json("compare", recording, variant, "--no-files", "--json"));
    outputs.put(
        "sweep.json",
        json("sweep", recording, "--vary=network.latency=2ms,5ms", "--out=" + folder, "--json"));
    outputs.put(
        "sweep.csv", Files.readString(folder.resolve(protocol + "/sweep-latency/sweep.csv")));
    return outputs;
  }

  private static Map<String, String> others(Path folder) {
    String failure = RELEASE.file("failures/link.yaml").toString();
    String history = RELEASE.file("history.jsonl").toString();
    Map<String, String> outputs = new LinkedHashMap<>();
    outputs.put("violation.json", json("run", failure, "--no-files", "--json"));
    outputs.put(
        "gates.json", json("run", recording("raft"), "--set=" + GATES, "--no-files", "--json"));
    outputs.put("replay.json", json("replay", recording("raft"), "--json"));
    outputs.put(
        "check.json",
        json(
            "check",
            history,
            "--model=register",
            "--consistency=linearizable,sequential",
            "--no-files",
            "--json"));
    outputs.put(
        "fuzz.json",
        json(
            "fuzz",
            "link/flaw-w02-alternating-bit",
            "--seeds=1",
            "--no-canary",
            "--shrink-runs=20",
            "--out=" + folder,
            "--json"));
    return outputs;
  }

  private static String recording(String protocol) {
    return RELEASE.file("recordings").resolve(protocol).toString();
  }

  private static String text(String... command) {
    return InProcess.run(command)
        .output()
        .replace(RELEASE.file("recordings").toString(), "recordings")
        .replaceAll("(?m)^(.* simulated.*? in )[\\d.]+ \\S+", "$1…")
        .replaceAll("(\"(?:version|wallMillis)\": )[^,\\n]+", "$1\"…\"");
  }

  /** Returns the JSON object that a command prints, without the warnings around it. */
  private static String json(String... command) {
    String output = "\n" + text(command);
    int start = output.indexOf("\n{");
    if (start < 0) {
      throw new AssertionError(String.join(" ", command) + " printed no JSON:" + output);
    }
    return output.substring(start + 1).replaceAll("(?m)^faultline: .*\\R", "");
  }
}
