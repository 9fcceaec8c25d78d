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
import org.jspecify.annotations.Nullable;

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

  /** Computed on demand, because recovery passes through every configuration in the log. */
  private @Nullable List<Member> peers;

  private boolean recovered;

  /** The index of the newest configuration known to be committed; the first always is. */
  private long committedIndex;

  /**
   * The newest committed configuration that another server reported to this one after its removal.
   */
  private IndexedConfiguration reportedCommitted = active;

  private int redirects;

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

  /** Adopts the configuration of a snapshot that replaced the log up to {@code index}. */
  void replaceBy(long index, IndexedConfiguration indexed) {
    configurations.removeIf(old -> rules.replacesMembers() || old.index() <= index);
    configurations.add(0, indexed);
    update();
  }

  /** Drops the configurations that were superseded at or before a compacted log index. */
  void compact(long index) {
    while (configurations.size() > 1 && configurations.get(1).index() <= index) {
      configurations.remove(0);
    }
  }

  /** Returns the newest configuration at or before a committed index. */
  IndexedConfiguration at(long index) {
    IndexedConfiguration newest = configurations.get(0);
    for (IndexedConfiguration indexed : configurations) {
      newest = indexed.index() <= index ? indexed : newest;
    }
    return newest;
  }

  void append(long index, Configuration configuration) {
    configurations.add(new IndexedConfiguration(index, configuration));
    update();
  }

  void committed(long index, Configuration configuration) {
    committedIndex = index;
    update();
    report.accept(new ConfigurationCommitted(index, configuration));
    boolean wasMember = at(index - 1).configuration().members().contains(self);
    if (wasMember && !configuration.members().contains(self)) {
      report.accept(new Removed(index));
    }
  }

  /** Drops the configurations at or after the index at which the log was truncated. */
  void truncateFrom(long index) {
    if (newestIndex() >= index) {
      configurations.removeIf(indexed -> indexed.index() >= index);
      update();
    }
  }

  private void update() {
    IndexedConfiguration next = newestActive();
    if (next.equals(active)) {
      return;
    }
    active = next;
    peers = null;
    if (recovered) {
      report.accept(new Configured(next.index(), next.configuration()));
    }
  }

  private IndexedConfiguration newestActive() {
    int position = configurations.size() - 1;
    while (position > 0
        && !rules.isInForce(configurations.get(position).index() <= committedIndex)) {
      position--;
    }
    return configurations.get(position);
  }

  /** Marks the end of log replay; from now on configuration changes are reported as facts. */
  void recovered() {
    recovered = true;
    if (active.index() > 0) {
      report.accept(new Configured(active.index(), active.configuration()));
    }
  }

  /**
   * Records a committed configuration that another server reported. A removed server may never
   * receive that configuration in its own log.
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

  long newestIndex() {
    return configurations.get(configurations.size() - 1).index();
  }

  /** Returns the other members, including learners. */
  List<Member> peers() {
    if (peers == null) {
      peers =
          configuration().members().stream()
              .filter(member -> !member.server().equals(self.server()))
              .toList();
    }
    return peers;
  }

  /**
   * Returns a voter to redirect clients to, or empty if this server is itself a voter in the newest
   * configuration that it knows. Calls rotate through the voters, because any of them may be down.
   */
  Optional<NodeId> redirectTarget() {
    Configuration newest =
        (reportedCommitted.index() > index() ? reportedCommitted : active).configuration();
    List<Member> voters = newest.voters();
    return newest.isVoter(self) || voters.isEmpty()
        ? Optional.empty()
        : Optional.of(voters.get(redirects++ % voters.size()).server());
  }

  /**
   * Returns whether this server may start an election. With a new disk it is no voter (KIP-853).
   */
  boolean mayCampaign(long commitIndex) {
    boolean votedBefore =
        index() > commitIndex
            && configurations.size() > 1
            && configurations.get(configurations.size() - 2).configuration().isVoter(self);
    return rules.mayStand(configuration().isVoter(self), votedBefore);
  }

  /** Returns the voter sets that must each give a majority: the incoming, then any outgoing one. */
  List<List<Member>> voterSets() {
    Configuration active = configuration();
    return rules.electorates(active.isJoint()) > 1
        ? List.of(active.voters(), active.outgoing())
        : List.of(active.voters());
  }

  /**
   * Returns whether these servers form a majority of each voter set. Peers are matched by name
   * alone, because they answer only requests that name their disk ID.
   */
  boolean isMajority(Collection<NodeId> votes) {
    for (List<Member> voters : voterSets()) {
      int count = 0;
      for (NodeId voter : votes) {
        if (isAmong(voter, voters)) {
          count++;
        }
      }
      if (count < rules.majority(voters.size())) {
        return false;
      }
    }
    return true;
  }

  private boolean isAmong(NodeId server, List<Member> voters) {
    if (server.equals(self.server())) {
      return voters.contains(self);
    }
    for (Member voter : voters) {
      if (voter.server().equals(server)) {
        return true;
      }
    }
    return false;
  }
}
