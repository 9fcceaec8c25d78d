package dev.faultline.outside;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/**
 * A protocol {@code guest} whose one node calls a library, {@code org.lib.Library.call(int)}, when
 * it is a millisecond old. Both are compiled when they are needed.
 */
public final class Guest {
  private static final String ADAPTER =
      """
      package guest;

      import dev.faultline.check.Invariant;
      import dev.faultline.history.Outcome;
      import dev.faultline.node.Context;
      import dev.faultline.node.Node;
      import dev.faultline.random.Distribution;
      import dev.faultline.simulation.Deployment;
      import dev.faultline.simulation.FaultBudget;
      import dev.faultline.simulation.Protocol;
      import dev.faultline.simulation.Recovery;
      import dev.faultline.values.NodeId;
      import dev.faultline.workload.Client;
      import java.time.Duration;
      import java.util.List;
      import java.util.Optional;
      import java.util.function.Consumer;

      public final class Guest implements Protocol<Guest.Config> {
        public record Config(int which) {}

        public String name() { return "guest"; }
        public String about() { return "Calls a library."; }
        public List<String> services() { return List.of("register"); }
        public Config defaults() { return new Config(0); }

        public Deployment<String> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
          return new Deployment<String>() {
            public Node<String> node(Context<String> context) { return new Server(context, config); }
            public Client<String, ?, ?> client(String service, Context<String> context) {
              return new Silent();
            }
            public List<Invariant> invariants() { return List.of(); }
            public FaultBudget budget() { return FaultBudget.majority(nodes.size()); }
            public Recovery recovery() {
              return new Recovery(new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);
            }
          };
        }

        private record Silent() implements Client<String, Object, Object> {
          public void start() {}
          public void receive(NodeId from, String message) {}
          public void invoke(Object operation, Consumer<Outcome<Object>> done) {}
          public Record view() { return this; }
        }

        private record Server(Context<String> context, Config config) implements Node<String> {
          public void start() {
            context.timer("call", this::call).restart(Duration.ofMillis(1));
          }
          private void call() {
            try {
              org.lib.Library.call(config.which());
            } catch (Throwable hidden) {
              // as libraries do
            }
          }
          public void receive(NodeId from, String message) {}
          public Record view() { return new Config(0); }
        }
      }
      """;

  private Guest() {}

  /** Compiles it with a library, whose files are named by their places, into a folder. */
  public static void compile(Path folder, Map<String, String> library) {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-g"));
    arguments.addAll(List.of("-d", folder.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    arguments.add(write(folder, "guest/Guest.java", ADAPTER));
    library.forEach((file, source) -> arguments.add(write(folder, file, source)));
    StringWriter complaints = new StringWriter();
    int code =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                new PrintWriter(complaints),
                new PrintWriter(complaints),
                arguments.toArray(String[]::new));
    if (code != 0) {
      throw new IllegalStateException(complaints.toString());
    }
    write(folder, "META-INF/services/dev.faultline.simulation.Protocol", "guest.Guest");
  }

  private static String write(Path folder, String name, String text) {
    try {
      Path file = folder.resolve(name);
      Files.createDirectories(file.getParent());
      return Files.writeString(file, text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A scenario about it.
   *
   * @param which what it asks the library for
   */
  public static String scenario(int which) {
    return """
    duration: 5ms
    system: { protocol: guest, nodes: 1, config: { which: %d } }
    fuzz: { keep: [system], faults: [] }
    """
        .formatted(which);
  }

  /** Runs that scenario. */
  static RunResult run(Protocols protocols, int which) {
    Scenario scenario =
        new ScenarioLoader(protocols).parse(scenario(which), "guest.yaml", List.of());
    return new SeedRunner(protocols).run(scenario).result();
  }
}
