package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What every server knows about itself, apart from what its disk keeps. */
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

  /** This server with the disk that it has. */
  Member member() {
    return new Member(self, storage.disk());
  }

  /** Does it decide on the next slot, or will it on a later one, as far as it knows? */
  boolean isVoter() {
    return configurations.hasVoterFrom(storage.slots().chosen() + 1, member());
  }

  Role role() {
    return role;
  }

  /** The ballot under which it leads, stands for election, or follows. */
  Ballot ballot() {
    return ballot;
  }

  boolean leads() {
    return role == Role.LEADER;
  }

  boolean leadsUnder(Ballot one) {
    return leads() && ballot.equals(one);
  }

  boolean standsUnder(Ballot one) {
    return role == Role.CANDIDATE && ballot.equals(one);
  }

  /** Who leads, as far as this server has heard. */
  Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /**
   * Who may be leading. A server that is no member any more hears no leader: it knows who took the
   * members' places, and they may know better.
   *
   * @param random picks one of them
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

  /** There is a ballot like this. */
  void heardOf(Ballot other) {
    highest = Ballot.highest(highest, other);
  }

  /** A ballot of this server's own, above all that it has heard of. */
  Ballot next() {
    return rules.ballot(Ballot.highest(highest, storage.promised()).round() + 1, self);
  }
}
