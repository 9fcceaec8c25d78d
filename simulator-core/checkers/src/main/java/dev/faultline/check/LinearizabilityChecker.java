package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Checks histories for linearizability against a sequential {@link Model}. Its search stops at the
 * first partition in which it finds a violation.
 *
 * <p>Partitions are checked separately. So if a process invokes an operation at the very time at
 * which its previous one completed, their order counts only if they are in the same partition.
 */
public final class LinearizabilityChecker implements HistoryChecker {
  // The default limits: a base amount plus an amount per operation.
  private static final long STEPS = 50_000_000;
  private static final long STEPS_EACH = 100;
  private static final long WORDS = 32_000_000;
  private static final long WORDS_EACH = 32;

  private final Model<?, ?, ?> specification;
  private final OptionalLong maxSteps;
  private final ExampleChoice examples;

  /** Creates a checker whose limit is 50 million steps, and 100 more for each operation. */
  public LinearizabilityChecker(Model<?, ?, ?> specification) {
    this(specification, OptionalLong.empty(), ExampleChoice.FIRST_FOUND);
  }

  private LinearizabilityChecker(
      Model<?, ?, ?> specification, OptionalLong maxSteps, ExampleChoice examples) {
    this.specification = specification;
    this.maxSteps = maxSteps;
    this.examples = examples;
  }

  /** Returns a copy whose search gives up after this many attempts to apply an operation. */
  public LinearizabilityChecker withMaxSteps(long steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("the step limit must be positive, but is " + steps);
    }
    return new LinearizabilityChecker(specification, OptionalLong.of(steps), examples);
  }

  /** Returns a copy that chooses its example in this way. */
  public LinearizabilityChecker withExamples(ExampleChoice choice) {
    return new LinearizabilityChecker(specification, maxSteps, choice);
  }

  @Override
  public List<ConsistencyModel> models() {
    return List.of(ConsistencyModel.LINEARIZABLE);
  }

  /** Checks a history, whose operations and results must be those of the sequential model. */
  public HistoryReport check(List<Operation> history) {
    List<Operation> ordered = new ArrayList<>(history);
    ordered.sort(Linearizability.BY_INVOCATION);
    HistoryReport report =
        specification instanceof ModelWithOwnLinearizer<?, ?, ?> specialized
            ? specialized.check(ordered, this::search)
            : search(specification, ordered);
    return VacuousHistory.isVacuous(history) ? report.withWarning(VacuousHistory.WARNING) : report;
  }

  @Override
  public HistoryReport check(List<Operation> history, ConsistencyModel model) {
    if (model != ConsistencyModel.LINEARIZABLE) {
      throw new IllegalArgumentException("expected the model linearizable, but got " + model.key());
    }
    return check(history);
  }

  private HistoryReport search(Model<?, ?, ?> model, List<Operation> history) {
    long steps = maxSteps.orElse(STEPS + STEPS_EACH * history.size());
    LinearizationSearchBudget budget =
        new LinearizationSearchBudget(steps, WORDS + WORDS_EACH * history.size(), true);
    List<HistoryPartitionChecker> checks = new Linearizability<>(model).checks(history);
    long operations = checks.stream().mapToLong(HistoryPartitionChecker::operations).sum();
    Optional<Finding> finding =
        firstViolated(checks, check -> check.checkQuickly(budget))
            .or(() -> firstViolated(checks, check -> check.checkBestFirst(budget)))
            .or(() -> firstViolated(checks, check -> check.checkThoroughly(budget)))
            .map(check -> check.finding(budget))
            .map(found ->
                examples == ExampleChoice.CLEAREST ? earliest(found, checks, budget) : found);
    if (finding.isPresent() || Linearizability.verdict(checks) == Verdict.PASS) {
      return HistoryReport.of(ConsistencyModel.LINEARIZABLE, operations, finding.stream().toList());
    }
    String limit =
        budget.left() < 0 ? steps + " steps" : budget.maxWords() * Long.BYTES / 1_000_000 + " MB";
    return HistoryReport.undecided(
        ConsistencyModel.LINEARIZABLE,
        operations,
        "the search for a linearization reached its limit of " + limit);
  }

  /** Scans the partitions for a small proof that ends before a finding. It spends no steps. */
  private static Finding earliest(
      Finding found, List<HistoryPartitionChecker> checks, LinearizationSearchBudget budget) {
    Finding earliest = found;
    for (HistoryPartitionChecker check : checks) {
      earliest = check.findingBefore(earliest.provenAt(), budget).orElse(earliest);
    }
    return earliest;
  }

  private static Optional<HistoryPartitionChecker> firstViolated(
      List<HistoryPartitionChecker> checks, Consumer<HistoryPartitionChecker> stage) {
    for (HistoryPartitionChecker check : checks) {
      stage.accept(check);
      if (check.verdict() == Verdict.VIOLATION) {
        return Optional.of(check);
      }
    }
    return Optional.empty();
  }
}
