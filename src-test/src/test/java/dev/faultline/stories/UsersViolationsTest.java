package dev.faultline.stories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Story;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.stateview.ShapeChange;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Explanations of violations in protocols that declare nothing for them. */
class UsersViolationsTest {
  private record Applied(String request, long version) implements Fact {}

  private record Stamp(long major, long minor) {
    @Override
    public String toString() {
      return major + "." + minor;
    }
  }

  private record Entry(Stamp lastRead, Stamp lastWritten) {}

  private record View(Entry entry) {}

  private record Tick() {}

  private record Cluster(DeploymentSpec<Tick> spec) implements DeclaredDeployment<Tick> {}

  /** Applies a new request every 10 ms, and the third one again after a second. */
  private static final class Server implements Node<Tick> {
    private final Context<Tick> context;
    private final Timer timer;
    private long version;

    Server(Context<Tick> context) {
      this.context = context;
      this.timer = context.timer("apply", this::apply);
    }

    @Override
    public void start() {
      timer.restart(Duration.ofMillis(10));
    }

    private void apply() {
      version++;
      context.report(new Applied("r" + (version == 100 ? 3 : version), version));
      start();
    }

    @Override
    public void receive(NodeId from, Tick message) {}

    @Override
    public Record view() {
      return new View(new Entry(new Stamp(1, 0), new Stamp(1, version)));
    }
  }

  private static final class AppliedOnce extends PropertyChecker {
    private final CheckedProperty once = property("store/applied-once", "No request is repeated.");
    private final Map<String, Long> versions = new TreeMap<>();

    AppliedOnce() {
      super(List.of(Applied.class));
    }

    @Override
    protected void check(Fact fact, NodeId node) {
      if (fact instanceof Applied(String request, long version)) {
        long first = versions.computeIfAbsent(request, unseen -> version);
        once.require(
            first == version, () -> request + " created the versions " + first + " and " + version);
      }
    }
  }

  /** The protocol of the server. */
  public static final class Store extends DeclaredProtocol<Store.Config> {
    /** It has no settings. */
    public record Config() {}

    Store() {
      super(ProtocolSpec.named("store", "Applies a request twice."));
    }

    @Override
    public Config defaults() {
      return new Config();
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      return new Cluster(
          new DeploymentSpec<Tick>(name())
              .role("servers", nodes, 0, Server::new)
              .invariants(() -> new AppliedOnce().invariants())
              .drawsLatest(Applied.class));
    }
  }

  private static ExplanationInput run(Protocols protocols, String yaml) {
    Scenario scenario = new ScenarioLoader(protocols).parse(yaml, "test", List.of());
    return new Execution(scenario, protocols, false).record(Progress.NONE).account();
  }

  private static String steps(ExplanationInput account) {
    return ExplanationBuilder.of(account).steps().stream()
        .map(Story.Step::text)
        .collect(Collectors.joining("\n"));
  }

  private final ExplanationInput store =
      run(
          Protocols.of(List.of(new Store())),
          "duration: 2s\nsystem: { protocol: store, nodes: 1 }");

  @Test
  void bothSidesOfAConflictAreShownAlthoughTheInvariantCitesOne() {
    assertThat(steps(store)).containsSubsequence("r3", "version 3", "r3", "version 100");
  }

  @Test
  void aChangeNamesOnlyTheFieldThatChangedInItsOwnWords() {
    assertThat(steps(store)).contains("entry.lastWritten 1.99 → 1.100").doesNotContain("lastRead");
  }

  @Test
  void anEarlierAdminCommandAndTheSettingsOfANetworkFaultAreShown() {
    ExplanationInput raft =
        run(
            Protocols.installed(),
            """
            duration: 6s
            system: { protocol: raft, nodes: 3, spares: 1, flaw: R30 }
            skipChecks: [raft]
            workload: { service: kv, clients: 6, keys: { count: 1 }, rate: 20/s, mix: { append: 50%, get: 50% } }
            faults:
              - { at: 500ms, add: { target: n4 } }
              - { at: 1s, network: { loss: 20% } }
            """);

    assertThat(steps(raft)).contains("Admin command: add n4", "network all → all (20% loss)");
  }

  @Test
  void theLatestFactOfEachNodeIsDrawn() {
    assertThat(DrawnState.of(store).drawing().changes())
        .extracting(ShapeChange::text)
        .startsWith(new Applied("r1", 1).describe())
        .endsWith(new Applied("r3", 100).describe());
  }
}
