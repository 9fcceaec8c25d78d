package dev.faultline.protocols.counter;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.gossip.GossipMessage;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.Session;
import java.util.List;

/** The messages between counter servers and their clients. */
public sealed interface CounterMessage {
  /** Wraps a message of the replicated log, which also carries commands and responses. */
  record OfLog(LogMessage content) implements CounterMessage, Envelope {}

  record OfGossip(GossipMessage content) implements CounterMessage, Envelope {}

  /** A request to a single or gossiping server; {@code number} counts from 1 in each session. */
  record CounterRequest(Session session, long number, CounterCommand command)
      implements CounterMessage {}

  record CounterAnswer(Session session, long number, long value) implements CounterMessage {}

  /** A gossip message with the sender's full CRDT state of all counters. */
  record Rumour(List<PnCounter.State> counters) implements CounterMessage {
    public Rumour {
      counters = List.copyOf(counters);
    }
  }
}
