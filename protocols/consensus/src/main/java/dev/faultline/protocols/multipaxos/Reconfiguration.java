package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.order.Order;
import dev.faultline.order.Order.Add;
import dev.faultline.order.Order.Members;
import dev.faultline.order.Order.Remove;
import dev.faultline.order.Order.Replace;
import dev.faultline.order.Order.Transfer;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Carried;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Refused;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.WhichDisk;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A leader's work on an operator's order: it asks new members which disks they have, brings them up
 * to date, proposes the new configuration in a slot, and answers once it governs (Reconfiguring a
 * State Machine, section 3). An order says how things shall be, so that one that is asked again,
 * perhaps of another leader, is carried out once.
 */
final class Reconfiguration {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final Replication replication;
  private final Leader leader;
  private final Handover handover;
  private final SortedMap<NodeId, Long> disks = new TreeMap<>();
  private @Nullable NodeId operator;
  private @Nullable Ask open;

  Reconfiguration(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      Replication replication,
      Leader leader,
      Handover handover) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.replication = replication;
    this.leader = leader;
    this.handover = handover;
  }

  /** The leader gets an order, or the same again. */
  void receive(NodeId from, Ask ask) {
    if (open == null || open.number() != ask.number()) {
      giveUp();
      disks.put(state.self(), storage.disk());
    }
    operator = from;
    open = ask;
    newcomers(ask.order()).stream()
        .filter(server -> !disks.containsKey(server))
        .forEach(server -> context.send(server, new WhichDisk()));
    proceed();
    if (open != null && ask.order() instanceof Transfer(NodeId to)) {
      handover.ask(from, ask.number(), to);
      giveUp();
    }
  }

  /** A new member told which disk it has. */
  void receive(NodeId from, MultiPaxosMessage.DiskIs answer) {
    disks.put(from, answer.disk());
    proceed();
  }

  /** The server leads no more. */
  void giveUp() {
    open = null;
    disks.clear();
    replication.stopBringingUp();
  }

  /** Goes on with the order; call it after any news. */
  void proceed() {
    if (open == null
        || !rules.mayReconfigure(isUnderWay())
        || !disks.keySet().containsAll(newcomers(open.order()))) {
      return;
    }
    Order order = open.order();
    Configuration current = configurations.newest();
    Configuration wanted = wanted(order, current);
    Optional<String> refusal = refusal(order, current, wanted);
    if (refusal.isPresent()) {
      answer(new Refused(open.number(), refusal.get()));
    } else if (isCarriedOut(order, current, wanted)) {
      answer(new Carried(open.number()));
    } else if (!current.equals(wanted) && rules.mayJoin(replication.bringUpToDate(wanted))) {
      leader.propose(wanted);
    }
  }

  /**
   * Is there a configuration that does not govern yet, chosen or not? One that a given-up order or
   * an earlier leader left behind may still be chosen, and the next one has to build on it.
   */
  private boolean isUnderWay() {
    return leader.hasOpenConfiguration()
        || configurations.newestFrom() > storage.slots().chosen() + 1;
  }

  private void answer(MultiPaxosMessage answer) {
    NodeId asker = operator;
    if (asker != null) {
      storage.whenDurable(() -> context.send(asker, answer));
    }
    giveUp();
  }

  /**
   * The new members must know what the old ones decided before these may go: nobody else can tell
   * them.
   */
  private boolean isCarriedOut(Order order, Configuration current, Configuration wanted) {
    return order instanceof Transfer(NodeId to)
        ? to.equals(state.self())
        : current.equals(wanted)
            && rules.mayRetire(replication.quorumKnows(configurations.newestFrom() - 1));
  }

  /** Those of whom an order does not say which disk they have; a member may have lost its own. */
  private List<NodeId> newcomers(Order order) {
    return switch (order) {
      case Add(NodeId server, boolean learner) -> List.of(server);
      case Replace(NodeId server, NodeId by) -> List.of(by);
      case Members(List<NodeId> servers) -> servers;
      case Remove remove -> List.of();
      case Transfer transfer -> List.of();
    };
  }

  private Configuration wanted(Order order, Configuration current) {
    return switch (order) {
      case Add(NodeId server, boolean learner) when learner ->
          with(current.without(server), List.of(), List.of(server));
      case Add(NodeId server, boolean learner) ->
          with(current.without(server), List.of(server), List.of());
      case Remove(NodeId server) -> current.without(server);
      case Replace(NodeId server, NodeId by) ->
          with(current.without(server).without(by), List.of(by), List.of());
      case Members(List<NodeId> servers) -> with(Configuration.NONE, servers, List.of());
      case Transfer transfer -> current;
    };
  }

  /** In the order of the names, so that the same members are the same configuration. */
  private Configuration with(
      Configuration present, List<NodeId> newVoters, List<NodeId> newLearners) {
    List<Member> voters = new ArrayList<>(present.voters());
    newVoters.forEach(server -> voters.add(member(server)));
    List<Member> learners = new ArrayList<>(present.learners());
    newLearners.forEach(server -> learners.add(member(server)));
    return new Configuration(sorted(voters), List.of(), sorted(learners));
  }

  private Member member(NodeId server) {
    return new Member(server, disks.getOrDefault(server, Member.FORMATTED));
  }

  private static List<Member> sorted(List<Member> members) {
    SortedMap<NodeId, Member> byName = new TreeMap<>();
    members.forEach(member -> byName.put(member.server(), member));
    return List.copyOf(byName.values());
  }

  /**
   * A voter can neither become a learner nor take the place of another: there would be one less.
   */
  private boolean takesVoteAway(Order order, Configuration current) {
    return switch (order) {
      case Add(NodeId server, boolean learner) ->
          learner && current.voters().contains(member(server));
      case Replace(NodeId server, NodeId by) ->
          !by.equals(server) && current.hasVoter(server) && current.voters().contains(member(by));
      case Remove remove -> false;
      case Members members -> false;
      case Transfer transfer -> false;
    };
  }

  private Optional<String> refusal(Order order, Configuration current, Configuration wanted) {
    if (wanted.voters().isEmpty()) {
      return Optional.of("the last member stays");
    }
    if (order instanceof Transfer(NodeId to) && !wanted.hasVoter(to)) {
      return Optional.of(to + " has no vote");
    }
    if (takesVoteAway(order, current)) {
      return Optional.of(newcomers(order).get(0) + " is a member already");
    }
    try {
      configurations.electorate(wanted);
      return Optional.empty();
    } catch (IllegalArgumentException unfit) {
      return Optional.of(String.valueOf(unfit.getMessage()));
    }
  }
}
