package dev.faultline.junit;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.fault.Forgery;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.ByzantineFaults;
import dev.faultline.simulation.Deployment;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * A user's protocol that supports traitors. Each server sends 1 to all ten times a second, and
 * believes what it receives.
 */
final class Beacon extends DeclaredProtocol<Beacon.Config> {
  record Config() {}

  record Value(int number) {}

  record Received(NodeId from, int number) implements Fact {}

  Beacon() {
    super(ProtocolSpec.named("beacon", "Broadcasts a constant."));
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Servers(
        new DeploymentSpec<Value>(name())
            .role("beacons", nodes, 0, context -> new Server(context, nodes))
            .invariants(() -> List.of(new Integrity())),
        nodes.size() / 3);
  }

  record Servers(DeploymentSpec<Value> spec, int toleratedTraitors)
      implements DeclaredDeployment<Value>, ByzantineFaults<Value> {
    @Override
    public SequencedMap<String, Forgery<Value>> forgeries() {
      SequencedMap<String, Forgery<Value>> forgeries = new LinkedHashMap<>();
      forgeries.put("negated", (value, from, to, traitors) -> List.of(new Value(-value.number())));
      return forgeries;
    }
  }

  private static final class Server implements Node<Value> {
    private final Context<Value> context;
    private final List<NodeId> nodes;
    private final Timer timer;

    Server(Context<Value> context, List<NodeId> nodes) {
      this.context = context;
      this.nodes = nodes;
      this.timer = context.timer("broadcast", this::broadcast);
    }

    @Override
    public void start() {
      timer.restart(Duration.ofMillis(50));
    }

    private void broadcast() {
      nodes.forEach(node -> context.send(node, new Value(1)));
      timer.restart(Duration.ofMillis(100));
    }

    @Override
    public void receive(NodeId from, Value value) {
      context.report(new Received(from, value.number()));
    }

    @Override
    public Record view() {
      return new Value(1);
    }
  }

  private static final class Integrity implements Invariant {
    private final Set<NodeId> traitors = new TreeSet<>();

    @Override
    public String name() {
      return "beacon/integrity";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(BecameTraitor.class, Received.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (!(fact instanceof Received received)) {
        traitors.add(node);
      } else if (received.number() != 1 && !traitors.contains(node)) {
        verdicts.violated(List.of(verdicts.sighting()), "%s believed a lie", node);
      }
    }
  }
}
