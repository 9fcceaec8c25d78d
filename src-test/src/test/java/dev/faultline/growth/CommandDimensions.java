package dev.faultline.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Whole commands: loading a scenario with its prechecks, writing files, reading a history. */
final class CommandDimensions {
  private static final String CRASH = "for: 1s, crash: { target: n1 }";
  private static final String GET = "client: c1, get: { key: k }";

  private CommandDimensions() {}

  static List<Dimension> all() {
    return List.of(
        new Dimension("validate/servers", 1_000, n -> validate(manyServers(n))),
        new Dimension("validate/faults", 300, n -> validate(listed(n, "faults", CRASH))),
        new Dimension("validate/operations", 300, n -> validate(listed(n, "operations", GET))),
        new Dimension(
            "validate/services", 40, n -> validate(SimulationDimensions.callGraph(n, 1, 1))),
        new Dimension(
                "files/duration",
                10,
                n -> runWithFiles("raft/calm", "duration=" + n + "s", "checks=[raft]"))
            .withoutFixedCost(),
        new Dimension(
                "files/faults",
                20,
                n ->
                    runWithFiles(
                        "raft/calm",
                        // A page tells every operation only up to 200, so each size has more.
                        "duration=" + (25 + n) + "s",
                        "workload.rate=10/s",
                        "checks=[raft]",
                        "system.config.snapshotEvery=4",
                        "faults=[{ every: 1s, from: 25s, for: 500ms, crash: { target: { random: 1 } } }]"))
            .withoutFixedCost(),
        new Dimension(
                "files/servers",
                200,
                n ->
                    runWithFiles(
                        "balancer/hundred-servers",
                        "duration=3s",
                        "measure=null",
                        "checks=[balancer]",
                        "system.nodes=" + n,
                        "workload.rate=" + 7 * n + "/s"))
            .withoutFixedCost(),
        new Dimension("check/operations", 2_500, n -> check(JepsenFiles.register(n))));
  }

  private static String manyServers(int servers) {
    return """
    duration: 10s
    system: { protocol: raft, nodes: %s }
    faults:
      - { at: 1s, for: 1s, crash: { target: [n1..n%s] } }
      - { at: 3s, for: 1s, partition: [[n1..n%2$s], [n%s..n%1$s]] }
      - { at: 5s, for: 1s, partition: { isolate: n1 } }
      - { at: 7s, for: 1s, pause: { target: minority } }
    """
        .formatted(servers, servers / 3, servers / 3 + 1);
  }

  /** Returns a scenario with a section that has an item for each second. */
  private static String listed(int seconds, String section, String item) {
    return IntStream.range(0, seconds)
        .mapToObj(second -> "{ at: " + second + "s, " + item + " }")
        .collect(
            Collectors.joining(
                ",\n  ",
                "duration: " + seconds + "s\nsystem: { protocol: raft }\n" + section + ": [",
                "]"));
  }

  private static Callable<?> check(Path history) {
    return command(
        List.of(
            "check",
            history.toString(),
            "--model=register",
            "--consistency=sequential",
            "--no-files"));
  }

  private static Callable<?> validate(String yaml) throws IOException {
    Path file = Files.writeString(Files.createTempFile("scenario", ".yaml"), yaml);
    return command(List.of("validate", file.toString()));
  }

  private static Callable<?> runWithFiles(String scenario, String... overrides) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("run", scenario));
    arguments.add("--out=" + Files.createTempDirectory("run"));
    for (String override : overrides) {
      arguments.add("--set=" + override);
    }
    return command(arguments);
  }

  private static Callable<?> command(List<String> arguments) {
    return () -> {
      InProcess.Done done = InProcess.run(arguments.toArray(String[]::new));
      assertThat(done.exit()).as(done.output()).isZero();
      return done;
    };
  }
}
