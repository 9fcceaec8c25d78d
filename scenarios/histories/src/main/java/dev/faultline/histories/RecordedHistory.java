package dev.faultline.histories;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.InvalidHistoryException;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.Staleness;
import dev.faultline.histories.syntax.HistoryInputLimits;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A history that has been read or recorded, with the checkers of its data type. It is immutable.
 */
@API(status = API.Status.STABLE)
public final class RecordedHistory {
  private final String source;
  private final HistoryReaderOptions options;
  private final OperationsWithLineNumbers operations;
  private final List<ConflictingOrder> conflicts;
  private final HistorySpecification specification;
  private final HarnessSanityCheck observations;
  private final NilRegisterReads nilReads;
  private final Optional<String> scope;
  private final List<String> warnings;

  RecordedHistory(
      String source,
      HistoryReaderOptions options,
      OperationsWithLineNumbers operations,
      List<ConflictingOrder> conflicts,
      HistorySpecification specification,
      boolean perKey,
      NilRegisterReads nilReads,
      List<String> warnings) {
    this.source = source;
    this.options = options;
    this.operations = operations;
    this.conflicts = conflicts;
    this.specification = perKey ? specification.perKey() : specification;
    this.observations = new HarnessSanityCheck(specification.model(), operations.list());
    this.nilReads = nilReads;
    this.scope = specification.scope();
    this.warnings = warnings;
  }

  /** Returns the operations of the clients, in order of invocation. */
  public List<Operation> operations() {
    return operations.list();
  }

  /** Returns the line of an operation's invocation; in a recording, the number of that event. */
  public long line(Operation operation) {
    return operations.invocationLine(operation.id());
  }

  /** Returns the line of an operation's completion, or of its invocation if it has none. */
  public long completionLine(Operation operation) {
    return operations.completionLine(operation.id());
  }

  /** Returns the format of the file; empty if the history was recorded in memory. */
  public Optional<HistoryFormat> format() {
    return Optional.ofNullable(options.format);
  }

  /** Returns what was guessed or doubtful in reading. Reports have warnings of their own. */
  public List<String> warnings() {
    return warnings;
  }

  /** Returns whether the times of operations are nanoseconds, and not the positions of events. */
  public boolean hasRealTimes() {
    return operations.hasRealTimes();
  }

  /** Returns the consistency models that can be checked, the strongest first. */
  public List<ConsistencyModel> models() {
    return specification.models();
  }

  /** Says what is checked, if the data type has only invariants that its models imply. */
  public Optional<String> scope() {
    return scope;
  }

  /** Checks the strongest of the {@link #models}. */
  public HistoryReport check() {
    return check(models().getFirst());
  }

  /**
   * Checks one of the {@link #models}.
   *
   * @throws HistoryInputException if the history breaks a precondition, such as unique writes, or
   *     if your own model throws
   */
  public HistoryReport check(ConsistencyModel model) {
    HistoryChecker checker = specification.checker(model);
    HistoryReport report = explainingFailures(() -> check(checker, model));
    boolean warned = !report.warnings().isEmpty() || !warnings.isEmpty();
    return options.has(HistoryReaderOptions.STRICT) && warned && report.verdict() == Verdict.PASS
        ? undecided(report)
        : report;
  }

  private HistoryReport check(HistoryChecker checker, ConsistencyModel model) {
    try {
      Function<List<Operation>, HistoryReport> check = history -> checker.check(history, model);
      if (options.has(HistoryReaderOptions.JEPSEN_COMPATIBLE)) {
        return withObservations(nilReads.checkAsKnossos(operations(), check));
      }
      HistoryReport report = requireResults(nilReads.check(operations(), check));
      for (ConflictingOrder other : conflicts) {
        report = other.confirm(report, check);
      }
      return report;
    } catch (IndexOutOfBoundsException | ClassCastException e) {
      if (e instanceof ClassCastException || !specification.custom()) {
        rejectMismatchedResult(model);
      }
      throw e;
    }
  }

  /**
   * Asserts that the history passes one of the {@link #models}. A pass with a warning fails only if
   * the reader is {@linkplain HistoryReader#strict strict}.
   *
   * @throws AssertionError with the findings, or why the check is undecided, and the warnings
   */
  public void assertSatisfies(ConsistencyModel model) {
    HistoryReport report = check(model);
    if (report.verdict() != Verdict.PASS) {
      throw new AssertionError(new AssertionMessageBuilder(this, report).text());
    }
  }

  /**
   * Measures how far reads lag behind writes, if the data type allows it and the order of the
   * events is not in doubt. Ages are meaningful only with {@linkplain #hasRealTimes real times}.
   */
  public Optional<Staleness> staleness() {
    if (!conflicts.isEmpty()) {
      return Optional.empty();
    }
    return explainingFailures(
        () -> specification.model().flatMap(model -> Staleness.measure(model, operations())));
  }

  private <T> T explainingFailures(Supplier<T> work) {
    try {
      return work.get();
    } catch (InvalidHistoryException e) {
      throw locate(e);
    } catch (OutOfMemoryError e) {
      throw new HistoryInputException(source, 0, HistoryInputLimits.heapTooSmall(), e);
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      if (!specification.custom() || e instanceof HistoryInputException) {
        throw e;
      }
      String place =
          Stream.of(e.getStackTrace())
              .filter(frame -> !"java.base".equals(frame.getModuleName()))
              .findFirst()
              .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
              .orElse("");
      throw new HistoryInputException(
          source, 0, "checking with your model failed" + place + ": " + e, e);
    }
  }

  /**
   * Models trust that a result has the shape that its request implies, which an edited file or a
   * user's data type can break. This finds the operation on which the checker fails in isolation.
   */
  private void rejectMismatchedResult(ConsistencyModel model) {
    for (Operation operation : operations()) {
      try {
        specification.check(List.of(operation), model);
      } catch (IndexOutOfBoundsException | ClassCastException e) {
        throw new HistoryInputException(
            source,
            completionLine(operation),
            "expected a result of the type that belongs to the operation " + operation.operation(),
            e);
      }
    }
  }

  /**
   * Knossos passes a history without results or without reads, in which there is nothing to check.
   */
  private HistoryReport requireResults(HistoryReport report) {
    if (report.verdict() != Verdict.PASS
        || (observations.hasResults() && !observations.onlyWrites())) {
      return withObservations(report);
    }
    return HistoryReport.undecided(
        report.model(),
        report.operations(),
        observations.hasResults()
            ? "no successful operation read anything, so the writes were not checked; add reads to the test"
            : "no operation returned a result");
  }

  private HistoryReport withObservations(HistoryReport report) {
    return (report.verdict() == Verdict.VIOLATION
            ? observations.typeMismatch()
            : observations.vacuity())
        .filter(warning -> !report.warnings().contains(warning))
        .map(report::withWarning)
        .orElse(report);
  }

  private static HistoryReport undecided(HistoryReport pass) {
    return new HistoryReport(
        pass.model(),
        Verdict.UNDECIDED,
        pass.operations(),
        Optional.of("the history passes only with a warning, which a strict check does not accept"),
        pass.anomalyTypes(),
        pass.findings(),
        pass.allowed(),
        pass.ruledOut(),
        pass.warnings());
  }

  private HistoryInputException locate(InvalidHistoryException e) {
    return new HistoryInputException(
        source, operations.invocationLine(e.operationId()), String.valueOf(e.getMessage()), e);
  }
}
