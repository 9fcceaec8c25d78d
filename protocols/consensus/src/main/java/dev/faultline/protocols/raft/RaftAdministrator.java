package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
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
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out an operator's orders on a Raft system. It asks the leader who the members are and the
 * servers that shall become members which disks they have, and then asks the leader, again and
 * again, for what is wanted, until it is so.
 */
public final class RaftAdministrator implements Administrator<RaftMessage> {
  private final Context<RaftMessage> context;
  private final Duration patience;
  private final Timer retry;

  /** Who may lead: every server that was ever a member, as far as this node knows. */
  private final List<NodeId> servers;

  private NodeId server;

  /** Whose turn it was; hints are followed out of turn, or stale ones could hide a server. */
  private NodeId inTurn;

  private boolean followsHints = true;
  private long number;
  private @Nullable Errand open;
  private @Nullable FromOperator request;

  /** An order on its way. */
  private static final class Errand {
    private final Order order;
    private final Consumer<OrderOutcome> done;
    private final Deque<NodeId> toIdentify = new ArrayDeque<>();
    private final TreeMap<NodeId, Long> disks = new TreeMap<>();
    private final Deque<Goal> goals = new ArrayDeque<>();

    /** Null while they have to be asked for. */
    private @Nullable MembersAre members;

    /** Do the members, if they are as they seem, make the order senseless? */
    private boolean refusesIfSo;

    Errand(Order order, Consumer<OrderOutcome> done) {
      this.order = order;
      this.done = done;
    }
  }

  /**
   * @param servers the members that the system starts with
   */
  public RaftAdministrator(Context<RaftMessage> context, List<NodeId> servers, RaftConfig config) {
    this.context = context;
    this.servers = new ArrayList<>(servers);
    this.inTurn = servers.get(0);
    this.server = inTurn;
    this.patience = config.clientRetry();
    this.retry = context.timer("retry", this::retry);
  }

  @Override
  public void start() {}

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    open = new Errand(order, done);
    askNext(open);
  }

  @Override
  public void giveUp() {
    open = null;
    request = null;
    retry.cancel();
  }

  private void askNext(Errand errand) {
    number++;
    request = nextRequest(errand);
    followsHints = true;
    send(errand, request);
  }

  private FromOperator nextRequest(Errand errand) {
    if (errand.order instanceof Order.Transfer(NodeId to)) {
      return new TransferLead(number, to);
    }
    if (errand.members == null) {
      return new AskMembers(number, errand.refusesIfSo);
    }
    return errand.toIdentify.isEmpty()
        ? new ChangeMembers(number, errand.goals.element(), errand.members.index())
        : new AskDisk(number);
  }

  private void send(Errand errand, FromOperator message) {
    NodeId to = message instanceof AskDisk ? errand.toIdentify.element() : server;
    context.send(to, message);
    retry.restart(patience);
  }

  private void retry() {
    if (open != null && request != null) {
      followsHints = true;
      inTurn = servers.get((servers.indexOf(inTurn) + 1) % servers.size());
      server = inTurn;
      send(open, request);
    }
  }

  @Override
  public void receive(NodeId from, RaftMessage message) {
    if (open != null
        && request != null
        && message instanceof ToOperator answer
        && answer.number() == request.number()) {
      receive(open, from, answer);
    }
  }

  private void receive(Errand errand, NodeId from, ToOperator answer) {
    switch (answer) {
      case DiskIs(long asked, long disk) -> {
        errand.disks.put(errand.toIdentify.remove(), disk);
        goOn(errand);
      }
      case MembersAre members -> {
        learnFrom(errand, members);
        goOn(errand);
      }
      case MembersChanged changed -> askForMembers(errand);
      case OrderDone reached -> {
        errand.goals.poll();
        if (errand.goals.isEmpty()) {
          finish(errand, new OrderOutcome.Done());
        } else {
          askForMembers(errand);
        }
      }
      case OrderRefused(long asked, String why) -> finish(errand, new OrderOutcome.Refused(why));
      case AskElsewhere(long asked, Optional<NodeId> hint) -> lookElsewhere(errand, from, hint);
    }
  }

  private void askForMembers(Errand errand) {
    errand.members = null;
    askNext(errand);
  }

  private void learnFrom(Errand errand, MembersAre members) {
    members.configuration().members().forEach(member -> learnOf(member.server()));
    errand.members = members;
    if (errand.goals.isEmpty()) {
      errand.toIdentify.addAll(MembershipOrders.newcomers(errand.order, members.configuration()));
    }
  }

  /** Makes a plan, once, when everything is known that it needs. */
  private void goOn(Errand errand) {
    if (errand.members != null && errand.toIdentify.isEmpty() && errand.goals.isEmpty()) {
      Configuration members = errand.members.configuration();
      Optional<String> refusal = MembershipOrders.refusal(errand.order, members, errand.disks);
      if (refusal.isPresent()) {
        refuse(errand, refusal.get());
        return;
      }
      errand.goals.addAll(MembershipOrders.goals(errand.order, members, errand.disks));
    }
    askNext(errand);
  }

  /** Refuses what makes no sense, but only on the word of a leader that is certain to be one. */
  private void refuse(Errand errand, String why) {
    if (errand.refusesIfSo) {
      finish(errand, new OrderOutcome.Refused(why));
    } else {
      errand.refusesIfSo = true;
      askForMembers(errand);
    }
  }

  private void finish(Errand errand, OrderOutcome outcome) {
    giveUp();
    errand.done.accept(outcome);
  }

  /** Follows one hint; the next one has to wait, lest two servers send it back and forth. */
  private void lookElsewhere(Errand errand, NodeId from, Optional<NodeId> hint) {
    if (request != null && from.equals(server) && hint.isPresent() && followsHints) {
      followsHints = false;
      learnOf(hint.get());
      server = hint.get();
      send(errand, request);
    }
  }

  private void learnOf(NodeId member) {
    if (!servers.contains(member)) {
      servers.add(member);
    }
  }

  @Override
  public View view() {
    return new View(Optional.ofNullable(open).map(errand -> errand.order), server);
  }

  /**
   * The administrator at one moment.
   *
   * @param order what it is about
   * @param server whom it takes for the leader
   */
  public record View(Optional<Order> order, NodeId server) {}
}
