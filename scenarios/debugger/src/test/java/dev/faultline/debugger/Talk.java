package dev.faultline.debugger;

import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Sessions about small scenarios, typed by a test. */
record Talk(Scenario scenario, TerminalStyle ink, int width) {
  static final Protocols PROTOCOLS = Protocols.installed();

  /** A Raft whose leaders commit by counting, which shows after two seconds. */
  static final String COUNTING =
      """
      name: counting
      seed: 1
      duration: 120s
      system: { protocol: raft, nodes: 5, flaw: R01, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms, entriesPerAppend: 1 } }
      network: { latency: 1ms..40ms, loss: 5% }
      workload: { service: kv, clients: 4, rate: 40/s, timeout: 1s }
      faults:
        - { random: 1/s, from: 1s, stability: 100ms, for: 100ms..600ms, crash: { target: leader } }
        - { random: 1/s, from: 1s, stability: 100ms, for: 200ms..1s, partition: { split: minority } }
      """;

  /** A sound Raft, with little to do. */
  static final String CALM =
      """
      name: calm
      duration: 1s
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 1, rate: 20/s }
      """;

  static Talk about(String scenario) {
    try {
      Path file = Files.writeString(Files.createTempFile("debugged", ".yaml"), scenario);
      Scenario loaded = new ScenarioLoader(PROTOCOLS).load(file, List.of());
      Files.delete(file);
      return new Talk(loaded, new TerminalStyle(false, true), 96);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Talk wide(int columns) {
    return new Talk(scenario, ink, columns);
  }

  private String keep(String file, String text) throws IOException {
    Files.writeString(Path.of(file), text);
    return "run " + file;
  }

  /** Types lines; gives back what is answered to the last one. */
  String answerTo(String... lines) {
    StringWriter out = new StringWriter();
    Queue<String> left = new ArrayDeque<>(List.of(lines));
    try (DebuggerSession session =
        new DebuggerSession(
            scenario,
            PROTOCOLS,
            Duration.ofSeconds(10),
            new Screen(new PrintWriter(out), ink, () -> width),
            this::keep)) {
      session.talk((place, choices) -> {
        if (!left.isEmpty()) {
          out.getBuffer().setLength(0);
        }
        return Optional.ofNullable(left.poll());
      });
    }
    return out.toString();
  }
}
