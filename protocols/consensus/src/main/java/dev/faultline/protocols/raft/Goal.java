package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The cluster membership that an admin command asks for. It states the outcome rather than the
 * steps, so a retry is idempotent unless the membership has changed in between.
 */
public sealed interface Goal {
  /** The member is a voter, and its server is not a voter under any other disk ID. */
  record Voting(Member member) implements Goal {}

  /** The member receives the log, as a learner or as a voter. */
  record Learning(Member member) implements Goal {}

  /** The server is not a member. */
  record Gone(NodeId server) implements Goal {}

  /** Exactly these members are voters. */
  record VotersOnly(List<Member> members) implements Goal {
    public VotersOnly {
      members = List.copyOf(members);
    }
  }
}
