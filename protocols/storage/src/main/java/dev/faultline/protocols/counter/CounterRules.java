package dev.faultline.protocols.counter;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The decisions of counters, one method each. A flaw overrides the one rule that it breaks. */
public class CounterRules {
  /** A client's connection to the counter servers. */
  public interface Servers {
    /** Sends a command, and abandons any pending one. */
    void ask(CounterCommand command, Consumer<Outcome<CounterValue>> done);
  }

  /**
   * Adds to a counter on behalf of a client. The server does the addition, which makes the
   * read-modify-write atomic.
   */
  protected void add(Add add, Servers servers, Consumer<Outcome<CounterValue>> done) {
    servers.ask(add, done);
  }

  /**
   * Returns whether a request to the unreplicated server must wait for the counter's lock. The lock
   * is held from the read until the new value is durable.
   */
  protected boolean mustWait(boolean locked) {
    return locked;
  }

  /**
   * Returns the G-counter slot in which a gossiping server counts: its own. A slot has one writer
   * and only grows, so the greater of two values is the newer (Shapiro, Preguiça, Baquero and
   * Zawirski, "Conflict-free Replicated Data Types", 2011).
   */
  protected NodeId slotOf(NodeId server, List<NodeId> all) {
    return server;
  }
}
