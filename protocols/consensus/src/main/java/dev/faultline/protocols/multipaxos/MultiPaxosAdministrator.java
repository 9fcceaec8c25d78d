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
 * The admin client of Multi-Paxos. It finds the leader and retries each admin command until the
 * command is done or refused.
 */
public final class MultiPaxosAdministrator implements Administrator<MultiPaxosMessage> {
  private final Context<MultiPaxosMessage> context;
  private final Duration timeout;
  private final Timer retry;

  /** The possible leaders: every server that this node has heard of. */
  private final List<NodeId> servers;

  private NodeId server;
  private long number;
  private boolean followsHints;
  private @Nullable Ask pending;
  private Consumer<OrderOutcome> done = outcome -> {};

  /**
   * @param servers the initial members
   */
  public MultiPaxosAdministrator(
      Context<MultiPaxosMessage> context, List<NodeId> servers, MultiPaxosConfig config) {
    this.context = context;
    this.servers = new ArrayList<>(servers);
    this.server = servers.get(0);
    this.timeout = config.clientRetry();
    this.retry = context.timer("retry", this::retry);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> whenDone) {
    number++;
    pending = new Ask(number, order);
    done = whenDone;
    ask(pending);
  }

  @Override
  public void giveUp() {
    pending = null;
    retry.cancel();
  }

  private void ask(Ask order) {
    context.send(server, order);
    followsHints = true;
    retry.restart(timeout);
  }

  /** Resends the command to the next server in turn; the leader may still be working on it. */
  private void retry() {
    if (pending != null) {
      server = servers.get((servers.indexOf(server) + 1) % servers.size());
      ask(pending);
    }
  }

  @Override
  public void receive(NodeId from, MultiPaxosMessage message) {
    if (pending != null && message instanceof Operators answer) {
      receive(pending, from, answer);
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
      case Operators other -> {} // stale, or meant for servers
    }
  }

  /** Follows at most one redirect per attempt, so that two servers cannot cause a loop. */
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
    return new View(Optional.ofNullable(pending).map(Ask::order), server);
  }

  /**
   * The observable state of the admin client.
   *
   * @param order the pending admin command
   * @param server the presumed leader
   */
  public record View(Optional<Order> order, NodeId server) {}
}
