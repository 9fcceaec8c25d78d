package dev.faultline.maelstrom.testing;

import dev.faultline.maelstrom.system.MaelstromProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs scenarios on {@link FakeNode}s.
 *
 * <pre>{@code
 * new FakeCluster(node -> node.answer("echo", in -> Json.body("echo_ok").set("echo", in.get("echo"))))
 *     .run("workload: { service: echo }", "system.nodes=2");
 * }</pre>
 */
public final class FakeCluster {
  private static final String SYSTEM =
      "system: { protocol: maelstrom, nodes: 3, config: { command: fake } }\n";

  private final List<FakeNode> launched = Collections.synchronizedList(new ArrayList<>());
  private final Protocols protocols;

  /**
   * @param program registers the handlers of each process, which by then knows its name and peers
   */
  public FakeCluster(Consumer<FakeNode> program) {
    this.protocols =
        Protocols.of(
            List.of(
                new MaelstromProtocol(spec -> {
                  FakeNode node = new FakeNode(spec, program);
                  launched.add(node);
                  return node;
                })));
  }

  public Protocols protocols() {
    return protocols;
  }

  /** Returns the processes of all runs so far, in the order of their start. */
  public List<FakeNode> launched() {
    return List.copyOf(launched);
  }

  /**
   * Parses a scenario, which by default has three nodes and lasts 10 s.
   *
   * @param overrides as for {@code --set}
   */
  public Scenario load(String yaml, String... overrides) {
    String defaults =
        (hasKey(yaml, "system") ? "" : SYSTEM)
            + (hasKey(yaml, "duration") ? "" : "duration: 10s\n");
    return new ScenarioLoader(protocols).parse(yaml + "\n" + defaults, "test", List.of(overrides));
  }

  private static boolean hasKey(String yaml, String key) {
    return yaml.lines().anyMatch(line -> line.startsWith(key + ":"));
  }

  public RunResult run(String yaml, String... overrides) {
    return run(load(yaml, overrides));
  }

  public RunResult run(Scenario scenario) {
    return Scenarios.run(scenario.prepare(protocols));
  }
}
