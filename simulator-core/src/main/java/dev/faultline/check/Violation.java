package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A broken rule.
 *
 * @param check the name of the check: {@code raft/election-safety}
 * @param message what is wrong, in one sentence
 * @param time virtual nanoseconds
 * @param event the number of the event after which it was found, or {@link #AT_THE_END}
 * @param evidence the facts that contradict each other, oldest first
 * @param stack of a handler that threw, in text
 * @param needsRecovery does it take a recovery to see it? Clients that make no progress after the
 *     faults, and what is left when the system has come to rest, do not show before
 * @param operations those that contradict each other, as clients saw them, in the order in which
 *     the message names them
 * @param standstill what goes on where nothing gets done any more; the message may end with it
 * @param anomaly of a history that is not linearizable, how it looks to clients
 */
@API(status = API.Status.STABLE)
public record Violation(
    String check,
    String message,
    long time,
    long event,
    List<Sighting> evidence,
    Optional<String> stack,
    boolean needsRecovery,
    List<Operation> operations,
    Optional<Standstill> standstill,
    Optional<Anomaly> anomaly) {
  /** The event of a violation that was found when the run was over, by a {@link Validation}. */
  public static final long AT_THE_END = -1;

  /** The check that a run depends on nothing but its scenario and its seed. */
  public static final String DETERMINISM = "determinism";

  /** Stands in the message of a violation that overload caused, before the evidence for that. */
  public static final String OVERLOADED = "; the system is overloaded: ";

  /** Ends the message about clients that make no progress in a run without faults either. */
  public static final String WITHOUT_FAULTS =
      "; writes fail without faults too, so the cause is the protocol or a setting such as a timeout";

  public Violation {
    evidence = List.copyOf(evidence);
    operations = List.copyOf(operations);
  }

  /** One without an anomaly. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack,
      boolean needsRecovery,
      List<Operation> operations,
      Optional<Standstill> standstill) {
    this(
        check,
        message,
        time,
        event,
        evidence,
        stack,
        needsRecovery,
        operations,
        standstill,
        Optional.empty());
  }

  /** One of a system that goes on, as far as this check sees. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack,
      boolean needsRecovery,
      List<Operation> operations) {
    this(check, message, time, event, evidence, stack, needsRecovery, operations, Optional.empty());
  }

  /** One that facts show, or nothing but its message. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack,
      boolean needsRecovery) {
    this(check, message, time, event, evidence, stack, needsRecovery, List.of());
  }

  /** One that shows without a recovery. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack) {
    this(check, message, time, event, evidence, stack, false);
  }

  /** The same, which shows in a recovery alone. */
  public Violation foundInRecovery() {
    return new Violation(
        check, message, time, event, evidence, stack, true, operations, standstill, anomaly);
  }

  /**
   * What people read first: the anomaly where there is one, otherwise the message. Failures are
   * recognised by their {@link #message}, so this may be worded anew.
   */
  public String headline() {
    return anomaly.map(Anomaly::headline).orElse(message);
  }

  /** Did the system fail to recover because it has more work than it can do? */
  public boolean isOfOverload() {
    return needsRecovery && message.contains(OVERLOADED);
  }

  /**
   * The message without the words for what goes on meanwhile, and without {@link #WITHOUT_FAULTS}.
   */
  public String claim() {
    String tail = standstill.map(Standstill::inWords).map(words -> ": " + words).orElse("");
    return without(without(message, WITHOUT_FAULTS), tail);
  }

  private static String without(String text, String suffix) {
    return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
  }

  /**
   * The same, told when the run is over.
   *
   * @param end virtual nanoseconds
   */
  public Violation foundAtTheEnd(long end) {
    return new Violation(
        check,
        message,
        end,
        AT_THE_END,
        evidence,
        stack,
        needsRecovery,
        operations,
        standstill,
        anomaly);
  }

  /**
   * Something of the user's threw: a handler or an invariant.
   *
   * @param what who threw, and while doing what
   */
  public static Violation thrown(String what, Throwable thrown, long time, long event) {
    return new Violation(
        "exception", what, time, event, List.of(), Optional.of(StackText.of(thrown)));
  }

  /**
   * A handler did what makes the same seed give another run.
   *
   * @param what who did what, and where
   * @param remedy what to do instead, in a sentence
   * @param place made where it happened
   */
  public static Violation ofDeterminism(
      String what, String remedy, Throwable place, long time, long event) {
    String stack = StackText.of(remedy, place);
    return new Violation(DETERMINISM, what, time, event, List.of(), Optional.of(stack));
  }
}
