package dev.faultline.protocols.gossip;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;

/** What members report of their view. */
public sealed interface GossipFact extends Fact {
  /** It has missed a member itself, which may still answer for itself. */
  record MemberSuspected(NodeId suspect) implements GossipFact, Detection {
    @Override
    public String inWords() {
      return "suspected " + suspect;
    }
  }

  /** It takes a member for down. */
  record MemberDown(NodeId member) implements GossipFact {
    @Override
    public String inWords() {
      return "took " + member + " for down";
    }
  }

  /** It takes a member for up again. */
  record MemberUp(NodeId member) implements GossipFact {
    @Override
    public String inWords() {
      return "took " + member + " for up again";
    }
  }

  /** How many it takes for down. */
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
