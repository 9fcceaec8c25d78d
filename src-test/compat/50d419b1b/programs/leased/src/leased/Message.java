package leased;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.values.NodeId;
import java.util.Optional;

sealed interface Message {
  // Between clients and servers.
  record Request(RequestId id, RegisterOperation operation) implements Message {}
  record Reply(RequestId id, RegisterResult result) implements Message {}
  record NotLeader(RequestId id, Optional<NodeId> leader) implements Message {}

  // An election. A vote carries the voter's state, so that the winner can continue from the newest.
  record RequestVote(long term) implements Message {}
  record Vote(long term, State state) implements Message {}

  // Replication, which also renews the lease. sentAt is a time on the leader's clock.
  record Replicate(State state, long sentAt) implements Message {}
  record Ack(long term, long version, long sentAt) implements Message {}
}
