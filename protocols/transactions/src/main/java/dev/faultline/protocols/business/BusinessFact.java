package dev.faultline.protocols.business;

import dev.faultline.protocols.business.Books.Entry;
import dev.faultline.protocols.business.Books.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Escalation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import java.util.Optional;

/** What those report who take part in long transactions. */
public sealed interface BusinessFact extends Fact {
  /**
   * A server found that its disk lost a record which a sync had covered. It takes no further part.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements BusinessFact {
    @Override
    public String inWords() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** About one order. */
  sealed interface About extends BusinessFact {
    Txid id();
  }

  /** Whoever sees to an order will not forget that there is one. */
  record Recorded(Txid id) implements About {
    @Override
    public String inWords() {
      return "recorded order " + id;
    }
  }

  /** Somebody asks a service for a step. */
  record Asked(Txid id, String step) implements About {
    @Override
    public String inWords() {
      return "asked to " + step + " for " + id;
    }
  }

  /** Somebody asks a service to undo a step. */
  record AskedToUndo(Txid id, String step) implements About {
    @Override
    public String inWords() {
      return "asked to undo " + step + " for " + id;
    }
  }

  /** What a service did about a step, and will not forget. */
  sealed interface OfService extends About {
    /**
     * Which line of the server's books says so. A server reports its lines in their order; one that
     * came back may begin again with some that it reported before.
     */
    long line();

    String step();

    /** What changed; empty when the step takes nothing. */
    Optional<Shift> shift();
  }

  /** A service carried a step out. */
  record CarriedOut(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String inWords() {
      return "did " + step + " for " + id + change(shift);
    }
  }

  /**
   * A service refused a step.
   *
   * @param shift what there was too little of; empty when it had another reason
   */
  record Declined(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String inWords() {
      return "refused to "
          + step
          + " for "
          + id
          + shift.map(each -> ", for " + each.shelf() + " has " + each.left()).orElse("");
    }
  }

  /** A service undid a step, or will never carry it out. */
  record Undone(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String inWords() {
      return "undid " + step + " for " + id + change(shift);
    }
  }

  /** A service cannot undo a step until somebody has mended something. */
  record CannotUndo(long line, Txid id, String step, Optional<Shift> shift) implements OfService {
    @Override
    public String inWords() {
      return "could not undo " + step + " for " + id;
    }
  }

  /** An order is set aside until somebody resumes it. */
  record SetAside(Txid id, String step) implements About, Escalation {
    @Override
    public String inWords() {
      return "set " + id + " aside, for nobody can undo " + step;
    }
  }

  /** An order that was set aside goes on. */
  record Resumed(Txid id) implements About {
    @Override
    public String inWords() {
      return "resumed " + id;
    }
  }

  /**
   * An order is over.
   *
   * @param completed was all of it done? Otherwise all of it is undone
   */
  record Ended(Txid id, boolean completed) implements About {
    @Override
    public String inWords() {
      return completed ? "completed " + id : "undid all of " + id;
    }
  }

  /** How many orders are at some point of their way, as far as the node knows. */
  record Count(Gauge gauge, long value) implements BusinessFact, Level {
    @Override
    public String level() {
      return gauge.level();
    }

    /** Orders do not end because somebody is down who sees to them. */
    @Override
    public boolean outlivesCrashes() {
      return true;
    }

    @Override
    public Optional<String> comparedAs() {
      return gauge == Gauge.HALF_DONE ? Optional.of("half done") : Optional.empty();
    }

    @Override
    public String inWords() {
      return "has " + value + " " + gauge.words();
    }
  }

  /** What is counted. */
  enum Gauge {
    IN_FLIGHT("inFlight", "orders in flight"),
    COMPLETING("completing", "orders that can only be completed"),
    COMPENSATING("compensating", "orders to undo"),
    HALF_DONE("halfDone", "orders half done"),
    HELD("held", "things taken for orders that are not over");

    private final String level;
    private final String words;

    Gauge(String level, String words) {
      this.level = level;
      this.words = words;
    }

    /** As scenarios call it. */
    String level() {
      return level;
    }

    String words() {
      return words;
    }
  }

  /** What a line of the books tells others; empty for one that only ends what others told. */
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
      case SETTLED -> Optional.empty();
    };
  }

  private static String change(Optional<Shift> shift) {
    return shift.map(each -> ", so that " + each.shelf() + " has " + each.left()).orElse("");
  }
}
