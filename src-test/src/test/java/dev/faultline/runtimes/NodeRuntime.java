package dev.faultline.runtimes;

import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The runtimes for which the module {@code maelstrom} has a {@code broadcast} node. */
public enum NodeRuntime {
  GO,
  RUST_THREADS,
  RUST_TOKIO,
  PYTHON_THREADS,
  PYTHON_ASYNCIO,
  NODE_JS,
  RUBY;

  private static final Path SOURCES =
      Scenarios.ROOT.resolve("protocols/maelstrom/src/test/resources/nodes/runtimes");

  /**
   * Returns a scenario in which three such nodes get 20 requests a second. It compiles the node if
   * necessary.
   *
   * @param overrides as for {@code --set}
   */
  public Scenario scenario(String... overrides) throws IOException, InterruptedException {
    String command =
        command().stream()
            .map(word -> "'" + word.toString().replace("'", "''") + "'")
            .collect(Collectors.joining(", "));
    return Scenarios.parse(
        """
        system: { protocol: maelstrom, nodes: 3, config: { command: [%s] } }
        workload: { service: broadcast, clients: 3 }
        pacing: { rate: 20/s }
        """
            .formatted(command),
        overrides);
  }

  private List<Path> command() throws IOException, InterruptedException {
    return switch (this) {
      case GO -> List.of(Toolchains.buildGo(SOURCES.resolve("go")));
      case RUST_THREADS, RUST_TOKIO ->
          List.of(Toolchains.buildRust(SOURCES.resolve("rust"), toString()));
      case PYTHON_THREADS -> script("python3", "python3", "threads.py");
      case PYTHON_ASYNCIO -> script("python3", "python3", "event_loop.py");
      case NODE_JS -> script("node", "nodejs", "node.js");
      case RUBY -> script("ruby", "ruby", "node.rb");
    };
  }

  private static List<Path> script(String interpreter, String debianPackage, String file) {
    return List.of(Toolchains.interpreter(interpreter, debianPackage), SOURCES.resolve(file));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
