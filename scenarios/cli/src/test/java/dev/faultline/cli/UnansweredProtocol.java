package dev.faultline.cli;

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

/** A protocol that deadlocks: its server never replies, and its client never retries. */
public final class UnansweredProtocol
    implements Protocol<UnansweredProtocol.Config>, Deployment<UnansweredProtocol.Request> {
  public record Config() {}

  public record Request() {}

  @Override
  public String name() {
    return "unanswered";
  }

  @Override
  public String about() {
    return "For tests of deadlocks.";
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Request> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return this;
  }

  @Override
  public Node<Request> node(Context<Request> context) {
    return new Peer(context);
  }

  @Override
  public Client<Request, ?, ?> client(String service, Context<Request> context) {
    return new Peer(context);
  }

  @Override
  public List<Invariant> invariants() {
    return List.of();
  }

  @Override
  public FaultBudget budget() {
    return FaultBudget.majority(1);
  }

  @Override
  public Recovery recovery() {
    return new Recovery(new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);
  }

  private record Peer(Context<Request> context) implements Client<Request, Record, Object> {
    @Override
    public void start() {}

    @Override
    public void invoke(Record operation, Consumer<Outcome<Object>> done) {
      context.send(NodeId.of("n1"), new Request());
    }

    @Override
    public void receive(NodeId from, Request message) {}

    @Override
    public Record view() {
      return new Config();
    }
  }
}
