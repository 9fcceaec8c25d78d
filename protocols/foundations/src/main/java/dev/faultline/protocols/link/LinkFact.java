package dev.faultline.protocols.link;

import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;

/** The facts of a link. A position counts the messages of a session from 0, and does not wrap. */
public sealed interface LinkFact extends Fact {
  record EpochStarted(int epoch) implements LinkFact {
    @Override
    public String describe() {
      return "started epoch " + epoch;
    }
  }

  /**
   * A message entered the send window.
   *
   * @param submission how many messages the application had submitted before it in this epoch
   */
  record MessageSent(Session session, long position, long submission, String text)
      implements LinkFact {
    @Override
    public String describe() {
      return "sent \"" + text + "\" as message " + position;
    }
  }

  /** A send timed out while it waited for the link, and is never transmitted. */
  record SendDropped() implements LinkFact {
    @Override
    public String describe() {
      return "dropped a send that had timed out in its queue";
    }
  }

  /** The receiver passed a message to its application. */
  record MessageDelivered(NodeId sender, Session session, long position, String text)
      implements LinkFact {
    @Override
    public String describe() {
      return "delivered \"" + text + "\" as message " + position + " of " + sender;
    }
  }

  /** The sender told its application that a message was delivered. */
  record MessageConfirmed(Session session, long position) implements LinkFact {
    @Override
    public String describe() {
      return "confirmed message " + position;
    }
  }

  /**
   * The last bit of a data frame left the sender.
   *
   * @param localNanos the reading of the sender's clock
   */
  record FrameTransmitted(long position, long localNanos) implements LinkFact, SilentFact {
    @Override
    public String describe() {
      return "transmitted message " + position;
    }
  }

  /** The sender waits for acknowledgements, for at most {@code waitNanos}. */
  record SenderIdle(long localNanos, long waitNanos) implements LinkFact, SilentFact {
    @Override
    public String describe() {
      return "became idle";
    }
  }

  record FrameTimedOut(long position, long localNanos) implements LinkFact {
    @Override
    public String describe() {
      return "timed out on message " + position;
    }
  }

  record FrameCorrupted(int bitErrors, boolean detected) implements LinkFact {
    @Override
    public String describe() {
      return (detected ? "discarded" : "accepted")
          + " a frame with an error in "
          + bitErrors
          + " of its bits";
    }
  }

  /** The channel discarded a frame that had reached its lifetime. */
  record FrameLate() implements LinkFact {
    @Override
    public String describe() {
      return "lost a late frame";
    }
  }
}
