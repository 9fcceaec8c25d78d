package dev.faultline.simulation;

import dev.faultline.check.FactObserver;
import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.random.Choices;
import dev.faultline.trace.TapeToEntries;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Options for checking and observing a run. Only {@code choices} and the check {@code eventual},
 * which adds final reads, change what happens in it.
 *
 * @param invariants the invariants to check; empty for all that the deployment lists
 * @param validations the checks that run at the end. If there are none and {@code invariants} is
 *     empty too, they are those of a scenario that lists no checks
 * @param keepGoing whether the run continues after a violation
 * @param withContents whether message contents are included in the fingerprint
 * @param trace gets every step, if given
 * @param choices overrides the seed as the source of random decisions, if given
 * @param observers see every fact, after the invariants
 * @param tape receives every event, if given; a trace is fed through a tape too
 */
@API(status = API.Status.STABLE)
public record Options(
    Optional<List<Invariant>> invariants,
    List<Validation> validations,
    boolean keepGoing,
    boolean withContents,
    Optional<Consumer<TraceEntry>> trace,
    Optional<Choices> choices,
    List<FactObserver> observers,
    Optional<TraceListener> tape) {
  /**
   * Has the checks of a scenario that lists none: all invariants, the rules of the service, and the
   * consistency models that the system guarantees. It has no trace or observers.
   */
  public static final Options DEFAULT =
      new Options(
          Optional.empty(),
          List.of(),
          false,
          false,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty());

  public Options {
    validations = List.copyOf(validations);
    observers = List.copyOf(observers);
  }

  /** Returns a copy that sends every step to a trace. */
  public Options tracing(Consumer<TraceEntry> sink) {
    return new Options(
        invariants,
        validations,
        keepGoing,
        withContents,
        Optional.of(sink),
        choices,
        observers,
        Optional.of(new TapeToEntries(sink)));
  }

  /** Returns a copy that sends every event to this trace listener instead of to {@link #trace}. */
  public Options taping(TraceListener sink) {
    return new Options(
        invariants,
        validations,
        keepGoing,
        withContents,
        Optional.empty(),
        choices,
        observers,
        Optional.of(sink));
  }

  /** Returns a copy with these invariants and validations. */
  public Options checking(Optional<List<Invariant>> rules, List<Validation> atEnd) {
    return new Options(rules, atEnd, keepGoing, withContents, trace, choices, observers, tape);
  }

  /** Returns a copy that continues, or stops, after a violation. */
  public Options keepGoing(boolean goOn) {
    return new Options(
        invariants, validations, goOn, withContents, trace, choices, observers, tape);
  }

  /** Returns a copy that includes, or omits, message contents in the fingerprint. */
  public Options withContents(boolean contents) {
    return new Options(
        invariants, validations, keepGoing, contents, trace, choices, observers, tape);
  }

  /** Returns a copy with another source of randomness. */
  public Options choosing(Choices other) {
    return new Options(
        invariants,
        validations,
        keepGoing,
        withContents,
        trace,
        Optional.of(other),
        observers,
        tape);
  }

  /** Returns a copy with an additional fact observer. */
  public Options observing(FactObserver another) {
    List<FactObserver> all = Stream.concat(observers.stream(), Stream.of(another)).toList();
    return new Options(invariants, validations, keepGoing, withContents, trace, choices, all, tape);
  }
}
