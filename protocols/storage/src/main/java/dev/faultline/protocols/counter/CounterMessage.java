package dev.faultline.protocols.counter;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.gossip.GossipMessage;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.Session;
import java.util.List;

/** What servers of counters and their clients send. */
public sealed interface CounterMessage {
  /** Where counters are replicated: of the log, which carries commands and answers too. */
  record OfLog(LogMessage content) implements CounterMessage, Envelope {}

  /** Where they gossip: who is up. */
  record OfGossip(GossipMessage content) implements CounterMessage, Envelope {}

  /**
   * To a server that keeps counters on its own disk.
   *
   * @param number of the command in its session, from 1
   */
  record CounterRequest(Session session, long number, CounterCommand command)
      implements CounterMessage {}

  record CounterAnswer(Session session, long number, long value) implements CounterMessage {}

  /** All that a server knows of all counters. */
  record Rumour(List<PnCounter.State> counters) implements CounterMessage {
    public Rumour {
      counters = List.copyOf(counters);
    }
  }
}
