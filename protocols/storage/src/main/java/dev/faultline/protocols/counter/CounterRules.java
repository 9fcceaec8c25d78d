package dev.faultline.protocols.counter;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The rules of counters, one method each. A flawed variant overrides the one that it breaks. */
public class CounterRules {
  /** Where a client's commands go. */
  public interface Servers {
    /** Has a command carried out; it abandons the one before. */
    void ask(CounterCommand command, Consumer<Outcome<CounterValue>> done);
  }

  /** A client has the server add: nobody can come between the read and the write there. */
  protected void add(Add add, Servers servers, Consumer<Outcome<CounterValue>> done) {
    servers.ask(add, done);
  }

  /**
   * A single server changes a counter under its lock, from reading it until the new value is on the
   * disk.
   */
  protected boolean mustWait(boolean locked) {
    return locked;
  }

  /**
   * Each server that gossips counts in a slot of its own. A slot has one writer and only grows, so
   * the greater of two values is the later (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free
   * Replicated Data Types", 2011).
   */
  protected NodeId slotOf(NodeId server, List<NodeId> all) {
    return server;
  }
}
