package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.consensus.common.LeaderDiscovery;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftMessage.AskDisk;
import dev.faultline.protocols.raft.RaftMessage.AskElsewhere;
import dev.faultline.protocols.raft.RaftMessage.AskMembers;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.DiskIs;
import dev.faultline.protocols.raft.RaftMessage.FromOperator;
import dev.faultline.protocols.raft.RaftMessage.MembersAre;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.raft.RaftMessage.TransferLead;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.SilenceLimit;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The admin client of Raft. It fetches the membership from the leader and the disk IDs from joining
 * servers, then retries the change at the leader until it is done or refused. It refuses a command
 * itself if a joining server stays silent (dissertation, section 4.2.1).
 */
public final class RaftAdministrator implements Administrator<RaftMessage> {
  private final Context<RaftMessage> context;
  private final Duration timeout;
  private final Timer retry;

  /** As long as a leader waits for a new server, or longer if retries are rare. */
  private final SilenceLimit maxSilence;

  private final LeaderDiscovery leader;

  /**
   * The position of the round-robin search for the leader. Redirects do not move it, because stale
   * redirects could then keep a server from ever being tried.
   */
  private NodeId roundRobin;

  private long number;

  /** When the current request was first sent, in nanoseconds. */
  private long askedAt;

  private @Nullable PendingCommand pending;
  private @Nullable FromOperator request;

  private static final class PendingCommand {
    private final Order order;
    private final Consumer<OrderOutcome> done;
    private final Deque<NodeId> toIdentify = new ArrayDeque<>();
    private final TreeMap<NodeId, Long> disks = new TreeMap<>();
    private final Deque<TargetMembership> goals = new ArrayDeque<>();

    /** The leader's last membership response, or null if it must be fetched. */
    private @Nullable MembersAre members;

    /** Whether the command looks invalid, and is being rechecked against a confirmed leader. */
    private boolean confirmingRefusal;

    PendingCommand(Order order, Consumer<OrderOutcome> done) {
      this.order = order;
      this.done = done;
    }
  }

  public RaftAdministrator(
      Context<RaftMessage> context, List<NodeId> initialMembers, RaftConfig config) {
    this.context = context;
    this.leader = new LeaderDiscovery(initialMembers);
    this.roundRobin = leader.target();
    this.timeout = config.clientRetry();
    this.maxSilence = SilenceLimit.of(config.electionTimeout().max(), timeout);
    this.retry = context.timer("retry", this::retry);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    pending = new PendingCommand(order, done);
    askNext(pending);
  }

  @Override
  public void giveUp() {
    pending = null;
    request = null;
    retry.cancel();
  }

  private void askNext(PendingCommand command) {
    number++;
    askedAt = context.nanoTime();
    request = nextRequest(command);
    leader.startAttempt();
    send(command, request);
  }

  private FromOperator nextRequest(PendingCommand command) {
    if (command.order instanceof Order.Transfer(NodeId to)) {
      return new TransferLead(number, to);
    }
    if (command.members == null) {
      return new AskMembers(number, command.confirmingRefusal);
    }
    return command.toIdentify.isEmpty()
        ? new ChangeMembers(number, command.goals.element(), command.members.index())
        : new AskDisk(number);
  }

  private void send(PendingCommand command, FromOperator message) {
    NodeId to = message instanceof AskDisk ? command.toIdentify.element() : leader.target();
    context.send(to, message);
    retry.restart(timeout);
  }

  private void retry() {
    if (pending == null || request == null) {
      return;
    }
    Duration waited = Duration.ofNanos(context.nanoTime() - askedAt);
    if (request instanceof AskDisk && maxSilence.isReachedBy(waited)) {
      NodeId silent = pending.toIdentify.element();
      context.report(new AddGivenUp(silent));
      finish(pending, new OrderOutcome.Refused(maxSilence.refusal(silent)));
    } else {
      leader.retryAfter(roundRobin);
      roundRobin = leader.target();
      send(pending, request);
    }
  }

  @Override
  public void receive(NodeId from, RaftMessage message) {
    if (pending != null
        && request != null
        && message instanceof ToOperator answer
        && answer.number() == request.number()) {
      receive(pending, from, answer);
    }
  }

  private void receive(PendingCommand command, NodeId from, ToOperator answer) {
    switch (answer) {
      case DiskIs(long asked, long disk) -> {
        command.disks.put(command.toIdentify.remove(), disk);
        planAndContinue(command);
      }
      case MembersAre members -> {
        learnFrom(command, members);
        planAndContinue(command);
      }
      case MembersChanged changed -> askForMembers(command);
      case OrderDone reached -> {
        command.goals.poll();
        if (command.goals.isEmpty()) {
          finish(command, new OrderOutcome.Done());
        } else {
          askForMembers(command);
        }
      }
      case OrderRefused(long asked, String why) -> finish(command, new OrderOutcome.Refused(why));
      case AskElsewhere(long asked, Optional<NodeId> hint) -> followRedirect(command, from, hint);
    }
  }

  private void askForMembers(PendingCommand command) {
    command.members = null;
    askNext(command);
  }

  private void learnFrom(PendingCommand command, MembersAre members) {
    members.configuration().members().forEach(member -> leader.addServer(member.server()));
    command.members = members;
    if (command.goals.isEmpty()) {
      command.toIdentify.addAll(
          MembershipCommands.joiningServers(command.order, members.configuration()));
    }
  }

  /** Computes the goals once the membership and disk IDs are known, and sends the next request. */
  private void planAndContinue(PendingCommand command) {
    if (command.members != null && command.toIdentify.isEmpty() && command.goals.isEmpty()) {
      Configuration members = command.members.configuration();
      Optional<String> refusal = MembershipCommands.refusal(command.order, members, command.disks);
      if (refusal.isPresent()) {
        refuse(command, refusal.get());
        return;
      }
      command.goals.addAll(MembershipCommands.goals(command.order, members, command.disks));
    }
    askNext(command);
  }

  /** Refuses an invalid command, after rechecking it against a confirmed leader's membership. */
  private void refuse(PendingCommand command, String why) {
    if (command.confirmingRefusal) {
      finish(command, new OrderOutcome.Refused(why));
    } else {
      command.confirmingRefusal = true;
      askForMembers(command);
    }
  }

  private void finish(PendingCommand command, OrderOutcome outcome) {
    giveUp();
    command.done.accept(outcome);
  }

  private void followRedirect(PendingCommand command, NodeId from, Optional<NodeId> hint) {
    if (request != null && leader.redirect(from, hint)) {
      send(command, request);
    }
  }

  @Override
  public View view() {
    return new View(Optional.ofNullable(pending).map(command -> command.order), leader.target());
  }

  /**
   * The observable state of the admin client.
   *
   * @param order the pending admin command
   * @param server the presumed leader
   */
  public record View(Optional<Order> order, NodeId server) {}
}
