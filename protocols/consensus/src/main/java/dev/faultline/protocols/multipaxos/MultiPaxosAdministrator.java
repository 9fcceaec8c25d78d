package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.consensus.common.LeaderDiscovery;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskElsewhere;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Carried;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Operators;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Refused;
import dev.faultline.values.NodeId;
import java.time.Duration;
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

  private final LeaderDiscovery leader;
  private long number;
  private @Nullable Ask pending;
  private Consumer<OrderOutcome> done = outcome -> {};

  public MultiPaxosAdministrator(
      Context<MultiPaxosMessage> context, List<NodeId> initialMembers, MultiPaxosConfig config) {
    this.context = context;
    this.leader = new LeaderDiscovery(initialMembers);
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
    context.send(leader.target(), order);
    leader.startAttempt();
    retry.restart(timeout);
  }

  /**
   * Resends the command to the next server, round robin. It does not give up, because the leader
   * may still be working on the command.
   */
  private void retry() {
    if (pending != null) {
      leader.retryAfter(leader.target());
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
      case AskElsewhere(long about, Optional<NodeId> hint) when about == order.number() -> {
        if (leader.redirect(from, hint)) {
          context.send(leader.target(), order);
        }
      }
      case Operators other -> {} // stale, or meant for servers
    }
  }

  private void finish(OrderOutcome outcome) {
    giveUp();
    done.accept(outcome);
  }

  @Override
  public View view() {
    return new View(Optional.ofNullable(pending).map(Ask::order), leader.target());
  }

  /**
   * The observable state of the admin client.
   *
   * @param order the pending admin command
   * @param server the presumed leader
   */
  public record View(Optional<Order> order, NodeId server) {}
}
