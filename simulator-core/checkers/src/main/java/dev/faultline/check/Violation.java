package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A violation of an invariant or another check.
 *
 * @param check the name of the check: {@code raft/election-safety}
 * @param message what is wrong, in one sentence
 * @param time virtual nanoseconds
 * @param event the number of the event after which it was found, or {@link #AT_THE_END}
 * @param evidence the facts that contradict each other, oldest first
 * @param stack of a handler that threw, in text
 * @param needsRecovery whether it shows only in the recovery phase, as do a lack of progress and a
 *     wrong quiescent state
 * @param operations the conflicting operations, as clients saw them, in the order of the message
 * @param standstill what the system did during a stall; the message may end with it
 * @param anomaly how a non-linearizable history appears to clients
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
  /** The event number of a violation that a {@link Validation} found after the run was over. */
  public static final long AT_THE_END = -1;

  /** The name of the check that a run depends only on its scenario and its seed. */
  public static final String DETERMINISM = "determinism";

  /** The name of the check that an exception in a handler violates. */
  @API(status = API.Status.INTERNAL)
  public static final String EXCEPTION = "exception";

  /** The text in a violation's message that precedes the evidence of overload, if there is any. */
  public static final String OVERLOADED = "; the system is overloaded: ";

  /** The suffix of a liveness message if clients make no progress without faults either. */
  public static final String WITHOUT_FAULTS =
      "; writes fail without faults too, so the cause is the protocol or a setting such as a timeout";

  /** The parts of the message. A stable record cannot grow, so the evidence list stores them. */
  private record Parts(ViolationMessage message) {}

  public Violation {
    // A copy with another message must not keep the parts of the former one.
    boolean hasParts = parts(evidence).filter(parts -> parts.text().equals(message)).isPresent();
    evidence = hasParts ? RecordExtensions.copyOf(evidence) : List.copyOf(evidence);
    operations = List.copyOf(operations);
  }

  /** Creates a violation without a {@link Standstill} (liveness) or an {@link Anomaly}. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack,
      boolean needsRecovery,
      List<Operation> operations) {
    this(
        check,
        message,
        time,
        event,
        evidence,
        stack,
        needsRecovery,
        operations,
        Optional.empty(),
        Optional.empty());
  }

  /** Creates a violation that cites no operations. */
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

  /** Creates a violation that can be reproduced without a recovery phase. */
  public Violation(
      String check,
      String message,
      long time,
      long event,
      List<Sighting> evidence,
      Optional<String> stack) {
    this(check, message, time, event, evidence, stack, false);
  }

  /** Returns a copy that is marked as needing the recovery phase to be reproduced. */
  public Violation foundInRecovery() {
    return new Violation(
        check, message, time, event, evidence, stack, true, operations, standstill, anomaly);
  }

  /**
   * Returns a short description for users: the headline of the {@link Anomaly} if there is one,
   * otherwise the message. It is no part of the failure signature.
   */
  public String headline() {
    return anomaly.map(Anomaly::headline).orElse(message);
  }

  /** Returns whether the system failed to recover because it was overloaded. */
  public boolean isOfOverload() {
    return parts(evidence).filter(ViolationMessage::isOfOverload).isPresent();
  }

  /** Returns whether a node reported its own failure, in which case it also wrote any stack. */
  @API(status = API.Status.INTERNAL)
  public boolean isOfNodeFailure() {
    return parts(evidence).filter(ViolationMessage::isOfNodeFailure).isPresent();
  }

  /**
   * Returns the message without its details, such as an example, the description of what the
   * stalled system did, and {@link #WITHOUT_FAULTS}.
   */
  public String claim() {
    return parts(evidence).map(ViolationMessage::claim).orElse(message);
  }

  /** Returns the signature that the check stated, if any; see {@link ViolationMessage}. */
  public Optional<String> signature() {
    return parts(evidence).flatMap(ViolationMessage::signature);
  }

  /** Returns a copy with another message, which may have details and a signature. */
  public Violation withMessage(ViolationMessage other) {
    RecordExtensions stored =
        other.isPlain() ? RecordExtensions.NONE : RecordExtensions.NONE.with(new Parts(other));
    return new Violation(
        check,
        other.text(),
        time,
        event,
        stored.storedIn(evidence),
        stack,
        needsRecovery,
        operations,
        standstill,
        anomaly);
  }

  private static Optional<ViolationMessage> parts(List<Sighting> evidence) {
    return RecordExtensions.in(evidence).get(Parts.class).map(Parts::message);
  }

  /**
   * Returns a copy that is reported at the end of the run.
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
   * Creates the violation for an exception thrown by user code: a handler or an invariant.
   *
   * @param what who threw, and while doing what
   */
  public static Violation thrown(String what, Throwable thrown, long time, long event) {
    return new Violation(
        EXCEPTION, what, time, event, List.of(), Optional.of(StackTraceFormatter.of(thrown)));
  }

  /**
   * Creates the violation for a nondeterministic action of a handler.
   *
   * @param what who did what, and where
   * @param remedy what to do instead, in a sentence
   * @param place a throwable created where it happened, for its stack trace
   */
  public static Violation ofDeterminism(
      String what, String remedy, Throwable place, long time, long event) {
    String stack = StackTraceFormatter.of(remedy, place);
    return new Violation(DETERMINISM, what, time, event, List.of(), Optional.of(stack));
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof Violation that
        && RecordExtensions.areEqual(this, that, Violation::evidence);
  }

  @Override
  public final int hashCode() {
    return RecordExtensions.hash(this);
  }

  @Override
  public final String toString() {
    return RecordExtensions.describe(this, evidence);
  }
}
