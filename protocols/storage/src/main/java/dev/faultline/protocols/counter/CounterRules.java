package dev.faultline.protocols.counter;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The rules that keep counters from losing updates. A flaw overrides one method. */
public class CounterRules {
  /** A client's connection to the counter servers. */
  public interface Servers {
    /** Sends a command, and abandons any pending one. */
    void ask(CounterCommand command, Consumer<Outcome<CounterValue>> done);
  }

  /** Lets the server do the addition, which makes the read-modify-write atomic. */
  protected void add(Add add, Servers servers, Consumer<Outcome<CounterValue>> done) {
    servers.ask(add, done);
  }

  /** A single server locks a counter from the read until the new value is durable. */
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
