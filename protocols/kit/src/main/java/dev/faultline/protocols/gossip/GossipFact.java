package dev.faultline.protocols.gossip;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;

/** The facts that members report about their membership view. */
public sealed interface GossipFact extends Fact {
  /** The member's own detector suspects a peer, which may still refute the suspicion. */
  record MemberSuspected(NodeId suspect) implements GossipFact, Detection {
    @Override
    public String describe() {
      return "suspected " + suspect;
    }
  }

  record MemberDown(NodeId member) implements GossipFact {
    @Override
    public String describe() {
      return "took " + member + " for down";
    }
  }

  record MemberUp(NodeId member) implements GossipFact {
    @Override
    public String describe() {
      return "took " + member + " for up again";
    }
  }

  /** A gauge of the number of peers that the member considers down. */
  record MembersDown(long value) implements GossipFact, Level {
    @Override
    public String level() {
      return "takenForDown";
    }

    @Override
    public boolean isOpinion() {
      return true;
    }
  }
}
