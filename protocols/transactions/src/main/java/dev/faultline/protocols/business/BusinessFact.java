package dev.faultline.protocols.business;

import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.DeadLetterFact;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import java.util.Optional;

public sealed interface BusinessFact extends Fact {
  /**
   * A server's disk lost a synced record. The server takes no further part.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements BusinessFact {
    @Override
    public String describe() {
      return "found record " + position + " of its disk damaged";
    }
  }

  sealed interface About extends BusinessFact {
    Txid id();
  }

  /** The server that manages an order has durably recorded it. */
  record Recorded(Txid id) implements About {
    @Override
    public String describe() {
      return "recorded order " + id;
    }
  }

  record Asked(Txid id, String step) implements About {
    @Override
    public String describe() {
      return "asked to " + step + " for " + id;
    }
  }

  record AskedToUndo(Txid id, String step) implements About {
    @Override
    public String describe() {
      return "asked to undo " + step + " for " + id;
    }
  }

  /** A durable ledger entry of a service. */
  sealed interface OfService extends About {
    /**
     * Returns the number of the entry. A server reports its entries in order, and may repeat some
     * after a restart.
     */
    long line();

    String step();

    /** Returns the change of a balance; empty if the step takes nothing. */
    Optional<Shift> shift();
  }

  record CarriedOut(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String describe() {
      return "did " + step + " for " + id + change(shift);
    }
  }

  /**
   * A service refused a step.
   *
   * @param shift the insufficient balance; empty if there was another reason
   */
  record Declined(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String describe() {
      return "refused to "
          + step
          + " for "
          + id
          + shift.map(each -> ", for " + each.shelf() + " has " + each.left()).orElse("");
    }
  }

  /** A service compensated a step, or will never execute it. */
  record Undone(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String describe() {
      return "undid " + step + " for " + id + change(shift);
    }
  }

  /** A compensation failed, and will fail until the order is resumed. */
  record CannotUndo(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String describe() {
      return "could not undo " + step + " for " + id;
    }
  }

  /** A durable ledger entry that is outside its order, numbered like those of {@link OfService}. */
  sealed interface Unmatched extends About {
    long line();

    String step();

    /** Returns the change of a balance; empty if the step takes nothing. */
    Optional<Shift> shift();
  }

  /**
   * A step took effect although its order does not account for it.
   *
   * @param duplicate true for the execution of a retry, false for one that the order had given up
   */
  record UnmatchedEffect(long line, Txid id, String step, Optional<Shift> shift, boolean duplicate)
      implements Unmatched {
    @Override
    public String describe() {
      return "did "
          + step
          + " for "
          + id
          + (duplicate ? " again" : " after the order gave it up")
          + change(shift);
    }
  }

  /**
   * Reconciliation found the oldest unmatched effect of a step.
   *
   * @param undone false if the compensation failed, and is left to an operator
   */
  record Reconciled(long line, Txid id, String step, Optional<Shift> shift, boolean undone)
      implements Unmatched {
    @Override
    public String describe() {
      return (undone ? "undid " : "could not undo ")
          + step
          + " for "
          + id
          + " in reconciliation"
          + change(shift);
    }
  }

  /** An order is set aside (dead-lettered) until an operator resumes it. */
  record SetAside(Txid id, String step) implements About, DeadLetterFact {
    @Override
    public String describe() {
      return "set " + id + " aside, for nobody can undo " + step;
    }
  }

  record Resumed(Txid id) implements About {
    @Override
    public String describe() {
      return "resumed " + id;
    }
  }

  /**
   * An order has ended.
   *
   * @param completed true if all steps were executed, false if all were compensated
   */
  record Ended(Txid id, boolean completed) implements About {
    @Override
    public String describe() {
      return completed ? "completed " + id : "undid all of " + id;
    }
  }

  /** A gauge reading at one node: a number of orders, or the amount held for unfinished orders. */
  record Count(Gauge gauge, long value) implements BusinessFact, Level {
    @Override
    public String level() {
      return gauge.level();
    }

    /** Returns true, because orders keep their state while the server that counts them is down. */
    @Override
    public boolean outlivesCrashes() {
      return true;
    }

    @Override
    public Optional<String> comparedAs() {
      return switch (gauge) {
        case HALF_DONE -> Optional.of("half done");
        case UNMATCHED -> Optional.of("unmatched");
        case IN_FLIGHT, COMPLETING, COMPENSATING, HELD -> Optional.empty();
      };
    }

    @Override
    public String describe() {
      return "has " + value + " " + gauge.words();
    }
  }

  enum Gauge {
    IN_FLIGHT("inFlight", "orders in flight"),
    COMPLETING("completing", "orders that can only be completed"),
    COMPENSATING("compensating", "orders to undo"),
    HALF_DONE("halfDone", "orders half done"),
    HELD("held", "things taken for orders that are not over"),
    UNMATCHED("unmatched", "late or duplicate executions to reconcile");

    private final String level;
    private final String words;

    Gauge(String level, String words) {
      this.level = level;
      this.words = words;
    }

    /** Returns the name in scenarios. */
    String level() {
      return level;
    }

    String words() {
      return words;
    }
  }

  /** Returns the fact that reports a ledger entry; empty for a {@code SETTLED} entry. */
  static Optional<BusinessFact> of(Entry entry) {
    return switch (entry.state()) {
      case DONE ->
          Optional.of(new CarriedOut(entry.number(), entry.id(), entry.step(), entry.shift()));
      case REFUSED ->
          Optional.of(new Declined(entry.number(), entry.id(), entry.step(), entry.shift()));
      case UNDONE ->
          Optional.of(new Undone(entry.number(), entry.id(), entry.step(), entry.shift()));
      case STUCK ->
          Optional.of(new CannotUndo(entry.number(), entry.id(), entry.step(), entry.shift()));
      case LATE, DUPLICATE ->
          Optional.of(
              new UnmatchedEffect(
                  entry.number(),
                  entry.id(),
                  entry.step(),
                  entry.shift(),
                  entry.state() == StepLedger.State.DUPLICATE));
      case RECONCILED, UNRECONCILED ->
          Optional.of(
              new Reconciled(
                  entry.number(),
                  entry.id(),
                  entry.step(),
                  entry.shift(),
                  entry.state() == StepLedger.State.RECONCILED));
      case SETTLED -> Optional.empty();
    };
  }

  private static String change(Optional<Shift> shift) {
    return shift.map(each -> ", so that " + each.shelf() + " has " + each.left()).orElse("");
  }
}
