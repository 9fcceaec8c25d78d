package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The volatile state of a server: its role, ballot and presumed leader. */
final class ServerState {
  private final NodeId self;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final Configurations configurations;
  private Role role = Role.FOLLOWER;
  private Ballot ballot = Ballot.NONE;
  private @Nullable NodeId leader;
  private Ballot highest = Ballot.NONE;

  ServerState(NodeId self, MultiPaxosRules rules, Storage storage, Configurations configurations) {
    this.self = self;
    this.rules = rules;
    this.storage = storage;
    this.configurations = configurations;
  }

  NodeId self() {
    return self;
  }

  /** Returns this server's identity: its name and disk ID. */
  Member member() {
    return new Member(self, storage.disk());
  }

  /** Returns whether this server is a known voter for the next slot or a later one. */
  boolean isVoter() {
    return configurations.hasVoterFrom(storage.slots().chosen() + 1, member());
  }

  Role role() {
    return role;
  }

  /** Returns the ballot under which this server leads, campaigns or follows. */
  Ballot ballot() {
    return ballot;
  }

  boolean leads() {
    return role == Role.LEADER;
  }

  boolean leadsUnder(Ballot one) {
    return leads() && ballot.equals(one);
  }

  boolean isCandidateUnder(Ballot one) {
    return role == Role.CANDIDATE && ballot.equals(one);
  }

  Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /**
   * Returns the server to redirect a client to: the leader, or a random current voter if this
   * server was removed and so hears from no leader.
   */
  Optional<NodeId> hint(RandomGenerator random) {
    if (configurations.membersFrom(storage.slots().chosen() + 1).contains(member())) {
      return leader();
    }
    List<NodeId> others =
        configurations.newest().servers().stream().filter(other -> !other.equals(self)).toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(others.get(random.nextInt(others.size())));
  }

  boolean follows(Ballot one) {
    return role == Role.FOLLOWER && leader != null && ballot.equals(one);
  }

  void become(Role next, Ballot under, @Nullable NodeId leaderNow) {
    role = next;
    ballot = under;
    leader = leaderNow;
  }

  /** Records a ballot that was seen, so that this server's next ballot is higher. */
  void observeBallot(Ballot other) {
    highest = Ballot.highest(highest, other);
  }

  /** Returns a new ballot for this server, higher than every ballot that it has seen. */
  Ballot next() {
    return rules.ballot(Ballot.highest(highest, storage.promised()).round() + 1, self);
  }
}
