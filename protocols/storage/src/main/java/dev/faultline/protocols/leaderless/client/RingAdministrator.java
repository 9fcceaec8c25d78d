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
import dev.faultline.protocols.leaderless.QuorumMessage.StatusReply;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.Endpoint;
import dev.faultline.protocols.leaderless.ring.RingMember;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps, decommissions, replaces and removes servers, one at a time. A change that has begun
 * is completed even if its command is abandoned.
 */
public final class RingAdministrator implements Administrator<QuorumMessage> {
  /** The wanted members, of which {@code rebuilt} is to replace itself. */
  private record Command(
      List<Endpoint> members, Optional<NodeId> rebuilt, Consumer<OrderOutcome> done) {
    boolean keeps(NodeId node) {
      return members.stream().anyMatch(member -> member.node().equals(node));
    }
  }

  private final Context<QuorumMessage> context;
  private final QuorumConfig config;
  private final Timer retry;
  private final Set<NodeId> awaited = new TreeSet<>();
  private RingState ring;
  private @Nullable Command command;
  private @Nullable RingStatusInquiry inquiry;
  private long inquiries;

  public RingAdministrator(Context<QuorumMessage> context, QuorumClusterSetup setup) {
    this.context = context;
    this.config = setup.config();
    this.ring = RingState.initial(setup.members(), context.topology());
    this.retry = context.timer("retry", this::onRetry);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    Set<NodeId> members =
        ring.after().stream().map(RingMember::node).collect(Collectors.toCollection(TreeSet::new));
    Optional<NodeId> rebuilt = selfReplacement(order).filter(members::contains);
    Optional<String> refusal = rebuilt.isPresent() ? Optional.empty() : edit(members, order);
    List<Endpoint> wanted =
        members.stream().map(node -> Endpoint.of(node, context.topology())).toList();
    refusal
        .or(() -> shortage(wanted))
        .ifPresentOrElse(
            why -> done.accept(new OrderOutcome.Refused(why)),
            () -> {
              command = new Command(wanted, rebuilt, done);
              proceed();
            });
  }

  private Optional<NodeId> selfReplacement(Order order) {
    return order instanceof Order.Replace(NodeId server, NodeId by) && server.equals(by)
        ? Optional.of(server)
        : Optional.empty();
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

  private Optional<String> shortage(List<? extends RingMember> members) {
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
    inquiry = null;
  }

  @Override
  public void receive(NodeId from, QuorumMessage message) {
    if (message instanceof RingAck(long epoch) && epoch == ring.epoch() && awaited.remove(from)) {
      proceed();
    } else if (message instanceof StatusReply reply
        && inquiry != null
        && inquiry.onReply(from, reply)) {
      concludeInquiry();
    }
  }

  private void onRetry() {
    if (!concludeInquiry()) {
      announce();
    }
  }

  /** Returns whether an inquiry was running, and now has the status of every member. */
  private boolean concludeInquiry() {
    Optional<Set<NodeId>> down = Optional.ofNullable(inquiry).flatMap(RingStatusInquiry::down);
    down.ifPresent(members -> onStatus(Objects.requireNonNull(command), members));
    return down.isPresent();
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

  private void approach(Command goal) {
    if (!leaving(goal).isEmpty() || joining(goal).isPresent()) {
      inquiry = new RingStatusInquiry(++inquiries, ring.nodes());
      announce();
    } else {
      moveLiveServer(goal);
    }
  }

  private List<NodeId> leaving(Command goal) {
    return ring.nodes().stream()
        .filter(node -> !goal.keeps(node) || goal.rebuilt().equals(Optional.of(node)))
        .toList();
  }

  private Optional<Endpoint> joining(Command goal) {
    return goal.members().stream().filter(member -> !ring.keeps(member.node())).findFirst();
  }

  private void onStatus(Command goal, Set<NodeId> down) {
    inquiry = null;
    Optional<NodeId> dead = leaving(goal).stream().filter(down::contains).findFirst();
    boolean replaces = goal.rebuilt().isPresent() || joining(goal).isPresent();
    if (dead.isPresent() && replaces && lacksSources(dead.get(), down)) {
      finish(goal, new OrderOutcome.Refused("no live replica can stream a range of " + dead.get()));
    } else if (dead.isPresent()) {
      evict(goal, dead.get(), down);
    } else if (goal.rebuilt().isPresent()) {
      finish(goal, new OrderOutcome.Refused("a live server cannot replace itself"));
    } else {
      joining(goal)
          .flatMap(member -> deadSource(member, down))
          .map(source ->
              new OrderOutcome.Refused(
                  source + " is down, and is required to move the data consistently"))
          .ifPresentOrElse(refusal -> finish(goal, refusal), () -> moveLiveServer(goal));
    }
  }

  /**
   * {@code RangeStreamer} takes each range from the replica that loses it, unless every server is a
   * replica, and fails the bootstrap if that replica is down.
   */
  private Optional<NodeId> deadSource(Endpoint joining, Set<NodeId> down) {
    if (config.isDynamo() || down.isEmpty() || ring.nodes().size() <= config.replicas()) {
      return Optional.empty();
    }
    List<RingMember> next = new ArrayList<>(ring.after());
    next.add(withUnusedTokens(joining));
    return new TokenRing(ring.movingTo(next), config)
        .displacedByJoin()
        .filter(down::contains)
        .findFirst();
  }

  /**
   * {@code RangeStreamer} fails a replacement with "Unable to find sufficient sources", unless the
   * replication factor is 1.
   */
  private boolean lacksSources(NodeId dead, Set<NodeId> down) {
    return config.replicas() > 1
        && new TokenRing(ring, config)
            .replicasOfRanges()
            .anyMatch(replicas -> replicas.contains(dead) && down.containsAll(replicas));
  }

  /** Adds servers before it removes any, so that there are always enough. */
  private void moveLiveServer(Command goal) {
    List<RingMember> next = new ArrayList<>(ring.after());
    joining(goal)
        .ifPresentOrElse(
            member -> next.add(withUnusedTokens(member)),
            () ->
                next.stream()
                    .filter(member -> !goal.keeps(member.node()))
                    .findFirst()
                    .ifPresent(next::remove));
    if (next.equals(ring.after())) {
      finish(goal, new OrderOutcome.Done());
    } else {
      begin(ring.movingTo(next));
    }
  }

  /** The tokens of a server's name are taken if it was replaced earlier. */
  private RingMember withUnusedTokens(Endpoint joining) {
    return ring.after().stream().anyMatch(member -> member.tokenSeed().equals(joining.node()))
        ? new RingMember.WithTokens(
            joining.node(), joining.locality(), NodeId.of(joining.node() + "-" + ring.epoch()))
        : joining;
  }

  /**
   * Gives a dead member's tokens to its replacement, as {@code replace_address_first_boot} does, or
   * else drops them, as {@code nodetool removenode} does. Other members may be down only if no
   * range of theirs changes, which holds for a replacement in the same rack.
   */
  private void evict(Command goal, NodeId dead, Set<NodeId> down) {
    List<RingMember> next = new ArrayList<>(ring.after());
    int index = ring.nodes().indexOf(dead);
    RingMember former = next.get(index);
    boolean keepsPlacement = true;
    if (goal.rebuilt().isPresent()) {
      command = new Command(goal.members(), Optional.empty(), goal.done());
    } else {
      Optional<Endpoint> successor = successorOf(former, goal);
      keepsPlacement =
          successor.filter(member -> member.locality().equals(former.locality())).isPresent();
      successor.ifPresentOrElse(
          member ->
              next.set(
                  index,
                  new RingMember.WithTokens(member.node(), member.locality(), former.tokenSeed())),
          () -> next.remove(index));
    }
    if (shortage(next).isPresent()) {
      moveLiveServer(goal);
    } else {
      begin(ring.evicting(dead, keepsPlacement ? down : Set.of(dead), next));
    }
  }

  /** Prefers a server of the same region, so that each region keeps enough. */
  private Optional<Endpoint> successorOf(RingMember dead, Command goal) {
    return goal.members().stream()
        .filter(member -> !ring.keeps(member.node()))
        .min(
            Comparator.comparing(
                member -> !member.locality().region().equals(dead.locality().region())));
  }

  private void finish(Command goal, OrderOutcome outcome) {
    retry.cancel();
    command = null;
    goal.done().accept(outcome);
  }

  private void begin(RingState step) {
    awaited.addAll(step.participantsAfter(ring));
    ring = step;
    context.report(new RingChanged(step));
    announce();
  }

  private void announce() {
    awaited.forEach(node -> context.send(node, new RingUpdate(ring)));
    if (inquiry != null) {
      inquiry.ask(context);
    }
    if (inquiry != null || !awaited.isEmpty()) {
      retry.restart(config.server().gossipInterval());
    }
  }

  private record View(long epoch, RingState.Phase phase, int awaited) {}

  @Override
  public Record view() {
    return new View(ring.epoch(), ring.phase(), awaited.size());
  }
}
