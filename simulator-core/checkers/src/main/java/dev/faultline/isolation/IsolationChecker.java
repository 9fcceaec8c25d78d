package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.InvalidHistoryException;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Require;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks transactions against isolation levels, by inferring their dependencies as Elle does
 * (Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB
 * 2020). No value may be written to the same key twice.
 *
 * <p>That inference is sound but incomplete, above all for registers. So the checker also searches
 * the orders of writes that it leaves open. If that search reaches its limit, the verdict is that
 * of the inference, with a warning.
 */
public final class IsolationChecker implements HistoryChecker {
  private static final long BASE_STEPS = 50_000_000;
  private static final long STEPS_PER_TRANSACTION = 1_000;
  private static final Function<Operation, Transaction> AS_RECORDED = IsolationChecker::transaction;

  private enum Mode {
    /** The exhaustive check if it stays within its limits, and else Elle's. */
    STRONGEST_WITHIN_LIMITS,
    EXHAUSTIVE,
    ELLE
  }

  private final KeyDataType type;
  private final InitialValues initialValues;
  private final Set<VersionOrderAssumption> assumptions;
  private final Mode mode;
  private final OptionalLong maxSteps;
  private final Function<Operation, Transaction> decoder;

  private IsolationChecker(
      KeyDataType type,
      InitialValues initialValues,
      Set<VersionOrderAssumption> assumptions,
      Mode mode,
      OptionalLong maxSteps,
      Function<Operation, Transaction> decoder) {
    this.type = type;
    this.initialValues = initialValues;
    this.assumptions = Set.copyOf(assumptions);
    this.mode = mode;
    this.maxSteps = maxSteps;
    this.decoder = decoder;
  }

  /** Returns a checker for transactions that read lists and append to them. */
  public static IsolationChecker listAppend() {
    return new IsolationChecker(
        KeyDataType.LIST,
        InitialValues.NONE,
        Set.of(),
        Mode.STRONGEST_WITHIN_LIMITS,
        OptionalLong.empty(),
        AS_RECORDED);
  }

  /** Returns a checker for transactions that read and write registers. */
  public static IsolationChecker rwRegister(Set<VersionOrderAssumption> assumptions) {
    return new IsolationChecker(
        KeyDataType.REGISTER,
        InitialValues.NONE,
        assumptions,
        Mode.STRONGEST_WITHIN_LIMITS,
        OptionalLong.empty(),
        AS_RECORDED);
  }

  /**
   * Returns a copy for registers that hold values before the history begins. No transaction may
   * write a key's initial value.
   *
   * @param otherwise the initial value of the keys that are not in the map; empty if they are
   *     absent
   */
  public IsolationChecker withInitialValues(Map<?, ?> byKey, Optional<?> otherwise) {
    if (type != KeyDataType.REGISTER) {
      throw new IllegalStateException(
          "an initial value can be given only for registers, because lists start empty");
    }
    InitialValues values = new InitialValues(Map.copyOf(byKey), otherwise);
    return new IsolationChecker(type, values, assumptions, mode, maxSteps, decoder);
  }

  /** Returns a copy that is undecided if the search for an order of writes reaches its limit. */
  public IsolationChecker exhaustive() {
    return new IsolationChecker(
        type, initialValues, assumptions, Mode.EXHAUSTIVE, maxSteps, decoder);
  }

  /** Returns a copy that gives Elle's verdict, with a warning if the exhaustive one differs. */
  public IsolationChecker elleCompatible() {
    return new IsolationChecker(type, initialValues, assumptions, Mode.ELLE, maxSteps, decoder);
  }

  /**
   * Returns a copy with a limit for each search; the default is 50 million plus 1 000 per
   * transaction.
   */
  public IsolationChecker withMaxSteps(long steps) {
    Require.atLeast(1, "steps", steps);
    return new IsolationChecker(
        type, initialValues, assumptions, mode, OptionalLong.of(steps), decoder);
  }

  /**
   * Returns a copy for operations whose requests and results are not {@link Transaction}s.
   *
   * @param decoder returns the steps of an operation, with the values read if it succeeded
   */
  public IsolationChecker withTransactions(Function<Operation, Transaction> decoder) {
    return new IsolationChecker(type, initialValues, assumptions, mode, maxSteps, decoder);
  }

  @Override
  public List<ConsistencyModel> models() {
    return Stream.of(ConsistencyModel.values())
        .filter(ConsistencyModel::isIsolationLevel)
        .toList()
        .reversed();
  }

  @Override
  public HistoryReport check(List<Operation> history, ConsistencyModel level) {
    if (!level.isIsolationLevel()) {
      throw new IllegalArgumentException("expected an isolation level, got " + level.key());
    }
    return switch (mode) {
      case STRONGEST_WITHIN_LIMITS -> checkWithinLimits(history, level);
      case EXHAUSTIVE -> analyze(history, level, true);
      case ELLE -> checkAsElle(history, level);
    };
  }

  private HistoryReport checkWithinLimits(List<Operation> history, ConsistencyModel level) {
    HistoryReport exact = analyze(history, level, true);
    if (exact.verdict() == Verdict.PASS || hasInferredCycle(exact)) {
      return exact;
    }
    HistoryReport inferred = analyze(history, level, false);
    if (exact.verdict() == Verdict.VIOLATION) {
      return inferred.verdict() == Verdict.VIOLATION
          ? exact
          : exact.withWarning(missedByElle(exact));
    }
    return switch (inferred.verdict()) {
      case VIOLATION -> inferred;
      case UNDECIDED -> exact;
      case PASS ->
          inferred.withWarning(
              "Only Elle's inference was completed, which can miss violations: "
                  + exact.reason().orElseThrow()
                  + ". With --exhaustive this is undecided.");
    };
  }

  /** Where lists need no search, both checks have the same dependencies, and so these cycles. */
  private boolean hasInferredCycle(HistoryReport report) {
    return type == KeyDataType.LIST
        && AnomalyType.G2_ITEM.isForbiddenBy(report.model())
        && EnumSet.range(AnomalyType.G0, AnomalyType.G2_ITEM).stream()
            .anyMatch(cycle -> report.anomalyTypes().contains(cycle.key));
  }

  private String missedByElle(HistoryReport violation) {
    // A service, which decodes its own operations, starts empty in every run.
    boolean mayBeInitial =
        type == KeyDataType.REGISTER
            && decoder.equals(AS_RECORDED)
            && initialValues.equals(InitialValues.NONE)
            && violation.anomalyTypes().contains(AnomalyType.GARBAGE_READ.key);
    return "Elle does not report this violation; --jepsen-compatible gives its verdict."
        + (mayBeInitial ? " If the keys had values before the history, set --initial." : "");
  }

  private HistoryReport checkAsElle(List<Operation> history, ConsistencyModel level) {
    HistoryReport inferred = analyze(history, level, false);
    return inferred.verdict() == Verdict.VIOLATION
        ? inferred
        : compare(inferred, analyze(history, level, true));
  }

  private HistoryReport analyze(List<Operation> history, ConsistencyModel level, boolean search) {
    long steps = maxSteps.orElse(BASE_STEPS + STEPS_PER_TRANSACTION * history.size());
    return new IsolationAnalysis(
            new IndexedHistory(type, initialValues, history, decoder), level, search, steps)
        .run(assumptions);
  }

  private static HistoryReport compare(HistoryReport inferred, HistoryReport exact) {
    if (inferred.verdict() == exact.verdict()) {
      return inferred;
    }
    return inferred.withWarning(
        "This is the verdict of Elle's inference. The exhaustive check "
            + switch (exact.verdict()) {
              case PASS -> "passes.";
              case VIOLATION ->
                  "finds a violation: " + String.join(", ", exact.anomalyTypes()) + ".";
              case UNDECIDED -> "is undecided: " + exact.reason().orElseThrow() + ".";
            });
  }

  private static Transaction transaction(Operation operation) {
    Object value =
        operation.outcome() instanceof Outcome.Ok<?> ok ? ok.result() : operation.operation();
    if (value instanceof Transaction transaction) {
      return transaction;
    }
    throw new InvalidHistoryException(operation, "expected a Transaction, got " + value);
  }
}
