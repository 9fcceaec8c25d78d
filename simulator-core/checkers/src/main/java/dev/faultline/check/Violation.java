package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A violation of an invariant or another check.
 *
 * @param check the name of the check: {@code raft/election-safety}
 * @param description what is wrong, in one sentence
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
    ViolationMessage description,
    long time,
    long event,
    List<Sighting> evidence,
    Optional<String> stack,
    boolean needsRecovery,
    List<Operation> operations,
    Optional<StalledSystemState> standstill,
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

  public Violation {
    evidence = List.copyOf(evidence);
    operations = List.copyOf(operations);
  }

  /** Creates a violation without a {@link StalledSystemState} or an {@link Anomaly}. */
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
        ViolationMessage.ofText(message),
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

  /** Returns the whole text of the description. */
  public String message() {
    return description.text();
  }

  /** Returns a copy that is marked as needing the recovery phase to be reproduced. */
  public Violation foundInRecovery() {
    return new Violation(
        check, description, time, event, evidence, stack, true, operations, standstill, anomaly);
  }

  /**
   * Returns a short description for users: the headline of the {@link Anomaly} if there is one,
   * otherwise the message. It is no part of the failure signature.
   */
  public String headline() {
    return anomaly.map(Anomaly::headline).orElseGet(this::message);
  }

  /** Returns whether the system failed to recover because it was overloaded. */
  public boolean isOfOverload() {
    return description.isOfOverload();
  }

  /** Returns whether a node reported its own failure, in which case it also wrote any stack. */
  @API(status = API.Status.INTERNAL)
  public boolean isOfNodeFailure() {
    return description.isOfNodeFailure();
  }

  /**
   * Returns the message without its details, such as an example, the description of what the
   * stalled system did, and {@link #WITHOUT_FAULTS}.
   */
  public String claim() {
    return description.claim();
  }

  /** Returns the signature that the check stated, if any; see {@link ViolationMessage}. */
  public Optional<String> signature() {
    return description.signature();
  }

  /** Returns a copy with another message, which may have details and a signature. */
  public Violation withMessage(ViolationMessage other) {
    return new Violation(
        check, other, time, event, evidence, stack, needsRecovery, operations, standstill, anomaly);
  }

  /**
   * Returns a copy that is reported at the end of the run.
   *
   * @param end virtual nanoseconds
   */
  public Violation foundAtTheEnd(long end) {
    return new Violation(
        check,
        description,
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
}
