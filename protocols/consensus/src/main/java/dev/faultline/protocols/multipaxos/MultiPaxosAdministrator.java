package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskElsewhere;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Carried;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Operators;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Refused;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out an operator's orders on a Multi-Paxos system: it asks the leader, wherever it is, for
 * what is wanted, again and again, until it is so.
 */
public final class MultiPaxosAdministrator implements Administrator<MultiPaxosMessage> {
  private final Context<MultiPaxosMessage> context;
  private final Duration patience;
  private final Timer retry;

  /** Who may lead: every server that this node has heard of. */
  private final List<NodeId> servers;

  private NodeId server;
  private long number;
  private boolean followsHints;
  private @Nullable Ask open;
  private Consumer<OrderOutcome> done = outcome -> {};

  /**
   * @param servers the members that the system starts with
   */
  public MultiPaxosAdministrator(
      Context<MultiPaxosMessage> context, List<NodeId> servers, MultiPaxosConfig config) {
    this.context = context;
    this.servers = new ArrayList<>(servers);
    this.server = servers.get(0);
    this.patience = config.clientRetry();
    this.retry = context.timer("retry", this::retry);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> whenDone) {
    number++;
    open = new Ask(number, order);
    done = whenDone;
    ask(open);
  }

  @Override
  public void giveUp() {
    open = null;
    retry.cancel();
  }

  private void ask(Ask order) {
    context.send(server, order);
    followsHints = true;
    retry.restart(patience);
  }

  /** The leader may be at work; it is asked again, and the others in turn. */
  private void retry() {
    if (open != null) {
      server = servers.get((servers.indexOf(server) + 1) % servers.size());
      ask(open);
    }
  }

  @Override
  public void receive(NodeId from, MultiPaxosMessage message) {
    if (open != null && message instanceof Operators answer) {
      receive(open, from, answer);
    }
  }

  private void receive(Ask order, NodeId from, Operators message) {
    switch (message) {
      case Carried(long about) when about == order.number() -> finish(new OrderOutcome.Done());
      case Refused(long about, String why) when about == order.number() ->
          finish(new OrderOutcome.Refused(why));
      case AskElsewhere(long about, Optional<NodeId> hint)
          when about == order.number() && from.equals(server) && hint.isPresent() ->
          follow(order, hint.get());
      case Operators other -> {} // about an earlier order, or for servers
    }
  }

  /** Follows one hint; the next one has to wait, lest two servers send it back and forth. */
  private void follow(Ask order, NodeId leader) {
    if (followsHints) {
      followsHints = false;
      if (!servers.contains(leader)) {
        servers.add(leader);
      }
      server = leader;
      context.send(server, order);
    }
  }

  private void finish(OrderOutcome outcome) {
    giveUp();
    done.accept(outcome);
  }

  @Override
  public View view() {
    return new View(Optional.ofNullable(open).map(Ask::order), server);
  }

  /**
   * The administrator at one moment.
   *
   * @param order what it is about
   * @param server whom it takes for the leader
   */
  public record View(Optional<Order> order, NodeId server) {}
}
