package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The cluster membership that an admin command asks for. It states the outcome rather than the
 * steps, so a retry is idempotent unless the membership has changed in between.
 */
public sealed interface TargetMembership {
  /** The member is a voter, and its server is not a voter under any other disk ID. */
  record Voting(Member member) implements TargetMembership {}

  /** The member receives the log, as a learner or as a voter. */
  record Learning(Member member) implements TargetMembership {}

  /** The server is not a member. */
  record Gone(NodeId server) implements TargetMembership {}

  /** Exactly these members are voters. */
  record VotersOnly(List<Member> members) implements TargetMembership {
    public VotersOnly {
      members = List.copyOf(members);
    }
  }
}
