package dev.faultline.protocols.raft;

import dev.faultline.values.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The server state of figure 2 that all components share: role, term, vote and commit index. */
final class ServerState {
  private final Storage storage;
  private final ClusterMembership cluster;
  private Role role = Role.FOLLOWER;
  private @Nullable NodeId leader;
  private long commitIndex;

  ServerState(Storage storage, ClusterMembership cluster) {
    this.storage = storage;
    this.cluster = cluster;
  }

  long term() {
    return storage.termAndVote().term();
  }

  Optional<NodeId> votedFor() {
    return storage.termAndVote().votedFor();
  }

  Role role() {
    return role;
  }

  boolean leads() {
    return role == Role.LEADER;
  }

  Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /**
   * Returns the server to redirect to: the leader or, if this is a non-voter that knows no leader,
   * a voter of the newest known configuration.
   */
  Optional<NodeId> hint() {
    return leader().or(cluster::redirectTarget);
  }

  boolean follows(NodeId server) {
    return role == Role.FOLLOWER && server.equals(leader);
  }

  long commitIndex() {
    return commitIndex;
  }

  void become(Role next, @Nullable NodeId leaderNow) {
    role = next;
    leader = leaderNow;
  }

  void enterTerm(long term) {
    storage.save(new TermAndVote(term, Optional.empty()));
  }

  void voteIn(long term, NodeId candidate) {
    storage.save(new TermAndVote(term, Optional.of(candidate)));
  }

  void commitTo(long index) {
    commitIndex = index;
  }
}
