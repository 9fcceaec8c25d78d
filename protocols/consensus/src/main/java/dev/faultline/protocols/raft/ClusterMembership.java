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
 * A server's view of the cluster membership: the newest configuration in its log, committed or not
 * (dissertation, section 4.1). A joint configuration has two voter sets, called electorates, and
 * needs a majority of each (paper, section 6).
 */
final class ClusterMembership {
  /** This server's identity. It includes the disk ID: a new disk makes a different member. */
  private Member self;

  private final RaftRules rules;
  private final Consumer<Fact> report;

  /** The configurations in log order; the first is from the snapshot, or the initial one. */
  private final List<IndexedConfiguration> configurations = new ArrayList<>();

  private IndexedConfiguration active = new IndexedConfiguration(0, Configuration.NONE);
  private List<Member> peers = List.of();
  private boolean recovered;

  /** The index of the newest configuration known to be committed; the first always is. */
  private long committedIndex;

  /** The newest committed configuration that other servers have reported. */
  private IndexedConfiguration reportedCommitted = active;

  private int turn;

  /** A configuration and its log index, which is 0 for the initial configuration. */
  record IndexedConfiguration(long index, Configuration configuration) {}

  ClusterMembership(NodeId self, RaftRules rules, Consumer<Fact> report) {
    this.self = Member.initial(self);
    this.rules = rules;
    this.report = report;
    configurations.add(active);
  }

  // Updates from the log.

  /** Resets to the initial configuration stored on the disk, at the start of an incarnation. */
  void startFrom(Identity identity) {
    self = new Member(self.server(), identity.disk());
    configurations.clear();
    configurations.add(new IndexedConfiguration(0, identity.initial()));
    update();
  }

  /**
   * Adopts the configuration of a snapshot that replaced the log.
   *
   * @param index the last index that the snapshot covers
   * @param placed the snapshot's configuration
   */
  void replaceBy(long index, IndexedConfiguration placed) {
    configurations.removeIf(old -> rules.replacesMembers() || old.index() <= index);
    configurations.add(0, placed);
    update();
  }

  /** Drops the configurations that log compaction up to this committed index made obsolete. */
  void compact(long index) {
    while (configurations.size() > 1 && configurations.get(1).index() <= index) {
      configurations.remove(0);
    }
  }

  /** Returns the newest configuration at or before a committed index. */
  IndexedConfiguration at(long index) {
    IndexedConfiguration newest = configurations.get(0);
    for (IndexedConfiguration placed : configurations) {
      newest = placed.index() <= index ? placed : newest;
    }
    return newest;
  }

  /** Records a configuration entry that was appended to the log. */
  void append(long index, Configuration configuration) {
    configurations.add(new IndexedConfiguration(index, configuration));
    update();
  }

  /** Records that a configuration entry is committed. */
  void committed(long index, Configuration configuration) {
    committedIndex = index;
    update();
    report.accept(new ConfigurationCommitted(index, configuration));
    boolean was = at(index - 1).configuration().members().contains(self);
    if (was && !configuration.members().contains(self)) {
      report.accept(new Removed(index));
    }
  }

  /** Drops the configurations at or after the index at which the log was truncated. */
  void truncateFrom(long index) {
    if (newestIndex() >= index) {
      configurations.removeIf(placed -> placed.index() >= index);
      update();
    }
  }

  private void update() {
    IndexedConfiguration next = newestActive();
    if (next.equals(active)) {
      return;
    }
    active = next;
    peers =
        next.configuration().members().stream()
            .filter(member -> !member.server().equals(self.server()))
            .toList();
    if (recovered) {
      report.accept(new Configured(next.index(), next.configuration()));
    }
  }

  private IndexedConfiguration newestActive() {
    int place = configurations.size() - 1;
    while (place > 0 && !rules.isInForce(configurations.get(place).index() <= committedIndex)) {
      place--;
    }
    return configurations.get(place);
  }

  /** Marks the end of log replay; from now on configuration changes are reported as facts. */
  void recovered() {
    recovered = true;
    if (active.index() > 0) {
      report.accept(new Configured(active.index(), active.configuration()));
    }
  }

  /**
   * Records a committed configuration that another member reported. This server may never receive
   * it through its own log.
   */
  void recordReported(IndexedConfiguration committed) {
    reportedCommitted =
        committed.index() > reportedCommitted.index() ? committed : reportedCommitted;
  }

  // Membership queries.

  Member self() {
    return self;
  }

  /** Returns whether this server, with its current disk ID, is a member. */
  boolean isMember() {
    return configuration().members().contains(self);
  }

  Configuration configuration() {
    return active.configuration();
  }

  /** Returns the log index of the active configuration; 0 for the initial one. */
  long index() {
    return active.index();
  }

  /** Returns the log index of the newest configuration. */
  long newestIndex() {
    return configurations.get(configurations.size() - 1).index();
  }

  /** Returns the other members, including learners. */
  List<Member> peers() {
    return peers;
  }

  /**
   * If this server is not a voter in the newest configuration that it knows, returns a voter to
   * redirect to. It rotates through the voters, since any of them may be down.
   */
  Optional<NodeId> redirectTarget() {
    Configuration newest =
        (reportedCommitted.index() > index() ? reportedCommitted : active).configuration();
    List<NodeId> voters = newest.servers();
    return newest.isVoter(self) || voters.isEmpty()
        ? Optional.empty()
        : Optional.of(voters.get(turn++ % voters.size()));
  }

  /** Returns whether this server may campaign. A new disk does not inherit a vote (KIP-853). */
  boolean mayStand(long commitIndex) {
    boolean votedBefore =
        index() > commitIndex
            && configurations.size() > 1
            && configurations.get(configurations.size() - 2).configuration().isVoter(self);
    return rules.mayStand(configuration().isVoter(self), votedBefore);
  }

  // Electorates: 0 is the incoming voters, 1 the outgoing voters of a joint configuration.

  int electorates() {
    return rules.electorates(configuration().isJoint());
  }

  List<Member> voters(int electorate) {
    return electorate == 0 ? configuration().voters() : configuration().outgoing();
  }

  /** Returns whether this server is in one of the voter sets; a joint configuration has two. */
  boolean selfVotes(int electorate) {
    return voters(electorate).contains(self);
  }

  /**
   * Returns whether these servers form a majority of each electorate; non-voters do not count.
   * Peers are matched by name, since they answered a request that named their disk ID.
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
