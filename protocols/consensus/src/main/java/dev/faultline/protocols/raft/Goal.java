package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What an operator wants of the members. It states how they shall be, not what to do, so that to
 * ask again does no harm, as long as nobody has changed them since.
 */
@API(status = API.Status.STABLE)
public sealed interface Goal {
  /** The member has a vote, and no other disk of its server has one. */
  record Voting(Member member) implements Goal {}

  /** The member gets the log, with a vote or without. */
  record Learning(Member member) implements Goal {}

  /** The server is no member. */
  record Gone(NodeId server) implements Goal {}

  /** Exactly these members have a vote. */
  record VotersOnly(List<Member> members) implements Goal {
    public VotersOnly {
      members = List.copyOf(members);
    }
  }
}
