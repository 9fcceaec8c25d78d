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
import dev.faultline.protocols.replicated.SilenceLimit;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out admin commands on the leader. It asks new members for their disk IDs, lets them catch
 * up, proposes the new configuration, and responds once that is in effect (Reconfiguring a State
 * Machine, section 3). A command states the desired membership, so retrying it is idempotent, even
 * at another leader.
 */
final class Reconfiguration {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final Replication replication;
  private final Leader leader;
  private final LeadershipTransfer leadershipTransfer;
  private final SortedMap<NodeId, Long> disks = new TreeMap<>();
  private @Nullable NodeId operator;
  private @Nullable Ask pending;
  private long pendingSince;

  private final SilenceLimit maxSilence;

  /** When each joining server was first asked without answering. */
  private final SortedMap<NodeId, Long> unanswered = new TreeMap<>();

  /** The latest refusal for silence. A retry gets it again, and must not restart the command. */
  private @Nullable Refused aborted;

  Reconfiguration(
      Context<MultiPaxosMessage> context,
      MultiPaxosConfig config,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      Replication replication,
      Leader leader,
      LeadershipTransfer leadershipTransfer) {
    this.context = context;
    this.maxSilence = SilenceLimit.of(config.electionTimeout().max(), config.clientRetry());
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.replication = replication;
    this.leader = leader;
    this.leadershipTransfer = leadershipTransfer;
  }

  void receive(NodeId from, Ask ask) {
    if (aborted != null && aborted.number() == ask.number()) {
      context.send(from, aborted);
      return;
    }
    if (pending == null || pending.number() != ask.number()) {
      dropCommand();
      pendingSince = context.nanoTime();
      disks.put(state.self(), storage.disk());
    }
    operator = from;
    pending = ask;
    askJoiningServers(ask.order());
    proceed();
    abortIfSilent();
    if (pending != null && ask.order() instanceof Transfer(NodeId to)) {
      leadershipTransfer.ask(from, ask.number(), to);
      dropCommand();
    }
  }

  /** Asks for the missing disk IDs. After a long catch-up, it asks again to test who is alive. */
  private void askJoiningServers(Order order) {
    for (NodeId server : joiningServers(order)) {
      if (!disks.containsKey(server) || (isOverdue(pendingSince) && !server.equals(state.self()))) {
        unanswered.putIfAbsent(server, context.nanoTime());
        context.send(server, new WhichDisk());
      }
    }
  }

  /** Stops waiting for a joining server that is silent, unless the change has been proposed. */
  private void abortIfSilent() {
    Optional<NodeId> silent =
        unanswered.entrySet().stream()
            .filter(asked -> isOverdue(asked.getValue()))
            .map(Map.Entry::getKey)
            .findFirst();
    if (pending == null || silent.isEmpty() || isChangeInProgress()) {
      return;
    }
    NodeId server = silent.get();
    Configuration current = configurations.newest();
    boolean asLearner = pending.order() instanceof Add add && add.learner();
    boolean replacesItself = pending.order().equals(new Replace(server, server));
    Optional<Member> member =
        current
            .member(server)
            .filter(known -> !replacesItself && (asLearner || current.isVoter(known)))
            .filter(known -> disks.getOrDefault(server, known.disk()) == known.disk());
    if (member.isPresent()) {
      // It has its role already, perhaps from an earlier leader, so a refusal could be false.
      receive(server, new MultiPaxosMessage.DiskIs(member.get().disk()));
    } else {
      aborted = new Refused(pending.number(), maxSilence.refusal(server));
      answer(aborted);
    }
  }

  private boolean isOverdue(long since) {
    return maxSilence.isReachedBy(Duration.ofNanos(context.nanoTime() - since));
  }

  void receive(NodeId from, MultiPaxosMessage.DiskIs answer) {
    unanswered.remove(from);
    disks.put(from, answer.disk());
    proceed();
  }

  void dropCommand() {
    pending = null;
    disks.clear();
    unanswered.clear();
    replication.stopCatchUp();
  }

  /** Advances the pending admin command. Call after any state change. */
  void proceed() {
    if (pending == null
        || !rules.mayReconfigure(isChangeInProgress())
        || !disks.keySet().containsAll(joiningServers(pending.order()))) {
      return;
    }
    Order order = pending.order();
    Configuration current = configurations.newest();
    Configuration wanted = wanted(order, current);
    Optional<String> refusal = refusal(order, current, wanted);
    if (refusal.isPresent()) {
      answer(new Refused(pending.number(), refusal.get()));
    } else if (isComplete(order, current, wanted)) {
      answer(new Carried(pending.number()));
    } else if (!current.equals(wanted) && rules.mayJoin(replication.catchUpJoining(wanted))) {
      leader.propose(wanted);
    }
  }

  /**
   * Returns whether a configuration is proposed or chosen but not yet in effect. This includes
   * proposals of aborted commands and earlier leaders: they may still be chosen, and the next
   * configuration must build on them.
   */
  private boolean isChangeInProgress() {
    return leader.hasOpenConfiguration()
        || configurations.newestFrom() > storage.slots().chosen() + 1;
  }

  private void answer(MultiPaxosMessage answer) {
    NodeId asker = operator;
    if (asker != null) {
      storage.whenDurable(() -> context.send(asker, answer));
    }
    dropCommand();
  }

  /**
   * Returns whether an admin command is complete. After a membership change, a quorum of the new
   * members must first learn all values that the old members chose, so that the old ones can be
   * shut down.
   */
  private boolean isComplete(Order order, Configuration current, Configuration wanted) {
    return order instanceof Transfer(NodeId to)
        ? to.equals(state.self())
        : current.equals(wanted)
            && rules.mayRetire(replication.quorumKnows(configurations.newestFrom() - 1));
  }

  /** Returns the servers whose disk IDs must be queried; even a member may have a new disk. */
  private List<NodeId> joiningServers(Order order) {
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

  /** Adds members, sorted by name so that equal sets of members give equal configurations. */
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
   * Returns whether an admin command would reduce the number of voters as a side effect: by adding
   * a voter as a learner, or by replacing one voter with another existing voter.
   */
  private boolean losesVoter(Order order, Configuration current) {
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
    if (losesVoter(order, current)) {
      return Optional.of(joiningServers(order).get(0) + " is a member already");
    }
    try {
      configurations.electorate(wanted);
      return Optional.empty();
    } catch (IllegalArgumentException unfit) {
      return Optional.of(String.valueOf(unfit.getMessage()));
    }
  }
}
