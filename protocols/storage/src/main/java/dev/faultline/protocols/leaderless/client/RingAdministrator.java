package dev.faultline.protocols.leaderless.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.RingAck;
import dev.faultline.protocols.leaderless.QuorumMessage.RingUpdate;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.Endpoint;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps and decommissions servers, one at a time. Each step needs every member to be up. A
 * change that has begun is completed even if its command is abandoned.
 */
public final class RingAdministrator implements Administrator<QuorumMessage> {
  private record Command(List<Endpoint> members, Consumer<OrderOutcome> done) {}

  private final Context<QuorumMessage> context;
  private final QuorumConfig config;
  private final Timer retry;
  private final Set<NodeId> awaited = new TreeSet<>();
  private RingState ring;
  private @Nullable Command command;

  public RingAdministrator(Context<QuorumMessage> context, QuorumClusterSetup setup) {
    this.context = context;
    this.config = setup.config();
    this.ring = RingState.initial(setup.members(), context.topology());
    this.retry = context.timer("retry", this::announce);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    Set<NodeId> members =
        ring.after().stream().map(Endpoint::node).collect(Collectors.toCollection(TreeSet::new));
    Optional<String> refusal = edit(members, order);
    List<Endpoint> wanted =
        members.stream().map(node -> Endpoint.of(node, context.topology())).toList();
    refusal
        .or(() -> shortage(wanted))
        .ifPresentOrElse(
            why -> done.accept(new OrderOutcome.Refused(why)),
            () -> {
              command = new Command(wanted, done);
              proceed();
            });
  }

  /** Applies a command to the members, or returns why it is refused. */
  private static Optional<String> edit(Set<NodeId> members, Order order) {
    return switch (order) {
      case Order.Add add ->
          add.learner() ? Optional.of("the store has no learners") : add(members, add.server());
      case Order.Remove remove -> remove(members, remove.server());
      case Order.Replace replace ->
          add(members, replace.by()).or(() -> remove(members, replace.server()));
      case Order.Members exactly -> {
        members.clear();
        members.addAll(exactly.servers());
        yield Optional.empty();
      }
      case Order.Transfer transfer -> Optional.of("the store has no leader");
    };
  }

  private static Optional<String> add(Set<NodeId> members, NodeId node) {
    return members.add(node) ? Optional.empty() : Optional.of(node + " is a member already");
  }

  private static Optional<String> remove(Set<NodeId> members, NodeId node) {
    return members.remove(node) ? Optional.empty() : Optional.of(node + " is not a member");
  }

  private Optional<String> shortage(List<Endpoint> members) {
    if (members.size() < config.replicas()) {
      return Optional.of("fewer servers than replicas would remain");
    }
    return config.replicasByRegion().entrySet().stream()
        .filter(factor ->
            members.stream()
                    .filter(member -> member.locality().region().equals(factor.getKey()))
                    .count()
                < factor.getValue())
        .findFirst()
        .map(factor -> "fewer servers than replicas would remain in " + factor.getKey());
  }

  @Override
  public void giveUp() {
    command = null;
  }

  @Override
  public void receive(NodeId from, QuorumMessage message) {
    if (message instanceof RingAck(long epoch) && epoch == ring.epoch() && awaited.remove(from)) {
      proceed();
    }
  }

  private void proceed() {
    if (!awaited.isEmpty()) {
      return;
    }
    retry.cancel();
    if (!ring.isStable()) {
      begin(ring.advanced());
    } else if (command != null) {
      approach(command);
    }
  }

  /** Adds servers before it removes any, so that there are always enough. */
  private void approach(Command goal) {
    List<Endpoint> next = new ArrayList<>(ring.after());
    Optional<Endpoint> joining =
        goal.members().stream().filter(member -> !next.contains(member)).findFirst();
    Optional<Endpoint> leaving =
        next.stream().filter(member -> !goal.members().contains(member)).findFirst();
    joining.ifPresentOrElse(next::add, () -> leaving.ifPresent(next::remove));
    if (next.equals(ring.after())) {
      command = null;
      goal.done().accept(new OrderOutcome.Done());
    } else {
      begin(ring.movingTo(next));
    }
  }

  private void begin(RingState step) {
    ring = step;
    awaited.addAll(step.nodes());
    context.report(new RingChanged(step));
    announce();
  }

  private void announce() {
    awaited.forEach(node -> context.send(node, new RingUpdate(ring)));
    retry.restart(config.server().gossipInterval());
  }

  private record View(long epoch, RingState.Phase phase, int awaited) {}

  @Override
  public Record view() {
    return new View(ring.epoch(), ring.phase(), awaited.size());
  }
}
