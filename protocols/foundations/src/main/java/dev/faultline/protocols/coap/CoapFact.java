package dev.faultline.protocols.coap;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** What clients and servers report. A {@code nanoTime} is a reading of the reporter's own clock. */
public sealed interface CoapFact extends Fact {
  /** A step of an exchange at its client. */
  sealed interface ExchangeFact extends CoapFact {
    NodeId server();

    int messageId();

    long token();
  }

  /** What a server did with one copy of a request. */
  sealed interface RequestFact extends CoapFact {
    NodeId client();

    int messageId();

    int reading();

    long nanoTime();
  }

  /** A client sent a request; {@code retransmission} is 0 the first time. */
  record Transmitted(
      NodeId server,
      int messageId,
      long token,
      int retransmission,
      long timeoutNanos,
      long nanoTime)
      implements ExchangeFact {
    @Override
    public String describe() {
      return (retransmission == 0 ? "sent" : "retransmitted")
          + " message "
          + messageId
          + " to "
          + server;
    }
  }

  record Acknowledged(NodeId server, int messageId, long token, int reading)
      implements ExchangeFact {
    @Override
    public String describe() {
      return "learned that " + server + " stored message " + messageId + " as reading " + reading;
    }
  }

  /** A client stopped waiting; {@code unknown} is whether it reported the outcome as unknown. */
  record GaveUp(NodeId server, int messageId, long token, boolean unknown, long nanoTime)
      implements ExchangeFact {
    @Override
    public String describe() {
      return "gave up on message " + messageId + " to " + server;
    }
  }

  record OutOfMessageIds(NodeId server) implements CoapFact {
    @Override
    public String describe() {
      return "had no free message ID for " + server;
    }
  }

  /** A server processed a request. A crash before the next sync may undo that. */
  record ReadingStored(NodeId client, int messageId, long token, int reading, long nanoTime)
      implements RequestFact {
    @Override
    public String describe() {
      return "stored message " + messageId + " of " + client + " as reading " + reading;
    }
  }

  record DuplicateDetected(NodeId client, int messageId, long token, int reading, long nanoTime)
      implements RequestFact {
    @Override
    public String describe() {
      return "treated message "
          + messageId
          + " of "
          + client
          + " as a duplicate of reading "
          + reading;
    }
  }

  /** A server recovered this many readings from its disk. */
  record ServerStarted(int readings, long nanoTime) implements CoapFact {
    @Override
    public String describe() {
      return "started with a reading count of " + readings;
    }
  }
}
