package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A linearizability checker: it decides whether every operation can be given an instant between its
 * invocation and its completion so that a single copy of the service, executing them in that order,
 * would return the same results.
 *
 * <p>A failed operation had no effect and is left out. One of unknown outcome took effect at some
 * moment after its beginning, or never. An operation that ended when another began, at the same
 * virtual nanosecond, counts as concurrent with it unless both belong to one process.
 *
 * <p>Partitions are checked separately: the property is local (Herlihy and Wing, "Linearizability:
 * A Correctness Condition for Concurrent Objects", TOPLAS 1990).
 */
public final class Linearizability<S, O, R> {
  static final Comparator<Operation> BY_INVOCATION =
      (a, b) ->
          a.invoked() == b.invoked()
              ? Long.compare(a.id(), b.id())
              : Long.compare(a.invoked(), b.invoked());

  private static final long DEFAULT_STEPS = 10_000_000;
  private static final long DEFAULT_WORDS = 32_000_000;

  private final Model<S, O, R> model;
  private final long maxSteps;
  private final long maxWords;

  /** Creates a checker with the default limits: 10 million steps and 256 MB. */
  public Linearizability(Model<S, O, R> model) {
    this(model, DEFAULT_STEPS, DEFAULT_WORDS);
  }

  /**
   * Creates a checker with the given limits.
   *
   * @param maxSteps how often it may try an operation, in the whole history
   * @param maxWords how many 64-bit words it may use to remember what it tried, in one partition
   */
  public Linearizability(Model<S, O, R> model, long maxSteps, long maxWords) {
    this.model = model;
    this.maxSteps = maxSteps;
    this.maxWords = maxWords;
  }

  /**
   * The result of checking a history.
   *
   * @param verdict {@code UNDECIDED} when the step or memory limit was hit
   * @param operations how many operations were checked: those that may have had an effect
   * @param steps how many times the search tried to apply an operation
   * @param counterexample why the history is not linearizable, when it is not
   */
  public record Report(
      Verdict verdict, long operations, long steps, Optional<Counterexample> counterexample) {}

  /**
   * Why a history is not linearizable.
   *
   * @param prefix the operations that had returned a result at the last moment at which the history
   *     was linearizable, in an order that explains them; among them those that had taken effect
   *     but were still open, with an unknown outcome
   * @param unplaced the operation whose result no longer fits
   * @param culprits the few operations that the message names
   * @param message what is wrong, in one sentence
   * @param anomaly how the violation appears to clients
   */
  public record Counterexample(
      List<Operation> prefix,
      Operation unplaced,
      List<Operation> culprits,
      String message,
      Optional<Anomaly> anomaly) {
    public Counterexample {
      prefix = List.copyOf(prefix);
      culprits = List.copyOf(culprits);
    }

    /**
     * Returns when the last of the operations that the message names ended, in virtual nanoseconds.
     */
    public long time() {
      return culprits.stream().mapToLong(Operation::completed).max().orElse(unplaced.completed());
    }
  }

  /** Checks a history, whose operations and results must be those of the model. */
  public Report check(List<Operation> history) {
    LinearizationSearchBudget budget = new LinearizationSearchBudget(maxSteps, maxWords);
    List<HistoryPartitionChecker> checks = checks(history);
    checks.forEach(check -> check.checkQuickly(budget));
    checks.forEach(check -> check.checkThoroughly(budget));
    Optional<Counterexample> counterexample =
        checks.stream()
            .flatMap(check -> check.counterexample().stream())
            .min(Comparator.comparingLong(Counterexample::time));
    return new Report(
        counterexample.isPresent() ? Verdict.VIOLATION : verdict(checks),
        checks.stream().mapToLong(HistoryPartitionChecker::operations).sum(),
        maxSteps - budget.left(),
        counterexample);
  }

  static Verdict verdict(List<HistoryPartitionChecker> checks) {
    return checks.stream().allMatch(check -> check.verdict() == Verdict.PASS)
        ? Verdict.PASS
        : Verdict.UNDECIDED;
  }

  /** Creates one check per partition, in the order in which the partitions first appear. */
  List<HistoryPartitionChecker> checks(List<Operation> history) {
    List<Operation> ordered = new ArrayList<>(history);
    ordered.sort(BY_INVOCATION);
    Map<Object, SubHistory<S, O, R>> parts = new LinkedHashMap<>();
    for (Operation operation : ordered) {
      parts
          .computeIfAbsent(model.partition(request(operation)), key -> new SubHistory<>(model))
          .add(operation);
    }
    return parts.values().stream().map(HistoryPartitionChecker::new).toList();
  }

  @SuppressWarnings("unchecked") // a history of a service holds the service's operations
  private O request(Operation operation) {
    return (O) operation.operation();
  }
}
