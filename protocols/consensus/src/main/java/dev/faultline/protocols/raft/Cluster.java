package dev.faultline.protocols.raft;

import dev.faultline.protocols.raft.RaftFact.ConfigurationCommitted;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Removed;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The members of the system as one server sees them: the newest configuration in its log, committed
 * or not (dissertation, section 4.1). While it is joint, the electorates are two, and each decides
 * by a majority of its own (paper, section 6).
 */
final class Cluster {
  /** This server with its disk: with another one it would be another member. */
  private Member self;

  private final RaftRules rules;
  private final Consumer<Fact> report;

  /** By index; the first is the one that the log goes on from. */
  private final List<Placed> configurations = new ArrayList<>();

  private Placed inForce = new Placed(0, Configuration.NONE);
  private List<Member> peers = List.of();
  private boolean recovered;

  /** Of the newest configuration that is known to be committed; the first always is. */
  private long committedIndex;

  /** The newest committed configuration that others told of. */
  private Placed heardOf = inForce;

  private int turn;

  /** A configuration and where in the log it stands; 0 for the one that the system started with. */
  record Placed(long index, Configuration configuration) {}

  Cluster(NodeId self, RaftRules rules, Consumer<Fact> report) {
    this.self = Member.initial(self);
    this.rules = rules;
    this.report = report;
    configurations.add(inForce);
  }

  // What the log says.

  /** A life begins: the log starts with what the disk was when it was new. */
  void startFrom(Identity identity) {
    self = new Member(self.server(), identity.disk());
    configurations.clear();
    configurations.add(new Placed(0, identity.initial()));
    update();
  }

  /**
   * A snapshot took the place of the log.
   *
   * @param index of the last entry that it stands for
   * @param placed the configuration that it knows of
   */
  void replaceBy(long index, Placed placed) {
    configurations.removeIf(old -> rules.replacesMembers() || old.index() <= index);
    configurations.add(0, placed);
    update();
  }

  /** The log gave up its entries up to an index, all of them committed. */
  void compact(long index) {
    while (configurations.size() > 1 && configurations.get(1).index() <= index) {
      configurations.remove(0);
    }
  }

  /** The newest configuration up to a committed index. */
  Placed at(long index) {
    Placed newest = configurations.get(0);
    for (Placed placed : configurations) {
      newest = placed.index() <= index ? placed : newest;
    }
    return newest;
  }

  /** The log got an entry. */
  void append(long index, Configuration configuration) {
    configurations.add(new Placed(index, configuration));
    update();
  }

  /** An entry of the log is known to be committed. */
  void committed(long index, Configuration configuration) {
    committedIndex = index;
    update();
    report.accept(new ConfigurationCommitted(index, configuration));
    boolean was = at(index - 1).configuration().members().contains(self);
    if (was && !configuration.members().contains(self)) {
      report.accept(new Removed(index));
    }
  }

  /** The log lost its entries from an index on. */
  void truncateFrom(long index) {
    if (newestIndex() >= index) {
      configurations.removeIf(placed -> placed.index() >= index);
      update();
    }
  }

  private void update() {
    Placed next = newestInForce();
    if (next.equals(inForce)) {
      return;
    }
    inForce = next;
    peers =
        next.configuration().members().stream()
            .filter(member -> !member.server().equals(self.server()))
            .toList();
    if (recovered) {
      report.accept(new Configured(next.index(), next.configuration()));
    }
  }

  private Placed newestInForce() {
    int place = configurations.size() - 1;
    while (place > 0 && !rules.isInForce(configurations.get(place).index() <= committedIndex)) {
      place--;
    }
    return configurations.get(place);
  }

  /** The log is what the disk had kept; what comes now is news. */
  void recovered() {
    recovered = true;
    if (inForce.index() > 0) {
      report.accept(new Configured(inForce.index(), inForce.configuration()));
    }
  }

  /** A member told which configuration is committed; the log may not have it, or never will. */
  void hearOf(Placed committed) {
    heardOf = committed.index() > heardOf.index() ? committed : heardOf;
  }

  // Who is who.

  Member self() {
    return self;
  }

  /** Is this server, with the disk that it has, a member? */
  boolean isMember() {
    return configuration().members().contains(self);
  }

  Configuration configuration() {
    return inForce.configuration();
  }

  /** Where in the log the configuration stands; 0 for the one that the system started with. */
  long index() {
    return inForce.index();
  }

  /** Where in the log the newest one stands. */
  long newestIndex() {
    return configurations.get(configurations.size() - 1).index();
  }

  /** The other members, learners included. */
  List<Member> peers() {
    return peers;
  }

  /**
   * When this server has no vote by the newest configuration that it knows of, one of those who
   * have, each in turn: they know more, and one may be down.
   */
  Optional<NodeId> successor() {
    Configuration newest = (heardOf.index() > index() ? heardOf : inForce).configuration();
    List<NodeId> voters = newest.servers();
    return newest.isVoter(self) || voters.isEmpty()
        ? Optional.empty()
        : Optional.of(voters.get(turn++ % voters.size()));
  }

  /**
   * May this server stand for election? The vote of a disk that it lost is not its own (KIP-853).
   */
  boolean mayStand(long commitIndex) {
    boolean votedBefore =
        index() > commitIndex
            && configurations.size() > 1
            && configurations.get(configurations.size() - 2).configuration().isVoter(self);
    return rules.mayStand(configuration().isVoter(self), votedBefore);
  }

  // Electorates, by number from 0.

  int electorates() {
    return rules.electorates(configuration().isJoint());
  }

  List<Member> voters(int electorate) {
    return electorate == 0 ? configuration().voters() : configuration().outgoing();
  }

  /** Has this server a vote there? */
  boolean selfVotes(int electorate) {
    return voters(electorate).contains(self);
  }

  /**
   * Do these votes decide? Those of servers that have none do not count. Others answered a request
   * that named their disk.
   */
  boolean isMajority(Collection<NodeId> votes) {
    for (int electorate = 0; electorate < electorates(); electorate++) {
      int count = 0;
      for (NodeId voter : votes) {
        if (votes(voter, electorate)) {
          count++;
        }
      }
      if (count < rules.majority(voters(electorate).size())) {
        return false;
      }
    }
    return true;
  }

  private boolean votes(NodeId server, int electorate) {
    if (server.equals(self.server())) {
      return selfVotes(electorate);
    }
    for (Member voter : voters(electorate)) {
      if (voter.server().equals(server)) {
        return true;
      }
    }
    return false;
  }
}
