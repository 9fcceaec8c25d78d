package dev.faultline.histories;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Model;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.histories.model.BankChecker;
import dev.faultline.histories.model.PerKeyChecker;
import dev.faultline.histories.syntax.Values;
import dev.faultline.history.Operation;
import dev.faultline.isolation.IsolationChecker;
import dev.faultline.service.CompositeChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a history is checked against.
 *
 * @param custom whether it runs a user's code, whose exceptions are not internal errors
 */
record Specification(Optional<Model<?, ?, ?>> model, List<HistoryChecker> checkers, boolean custom)
    implements HistoryChecker {
  static Specification of(Model<?, ?, ?> model) {
    return of(Optional.of(model), List.of(), false);
  }

  /** Adds the checkers that follow from the model, where none of the given ones replaces them. */
  static Specification of(
      Optional<Model<?, ?, ?>> model, List<HistoryChecker> given, boolean custom) {
    List<HistoryChecker> all = new ArrayList<>(given);
    model.ifPresent(present -> {
      all.add(new LinearizabilityChecker(present));
      all.add(ConsistencyChecker.of(present));
    });
    return new Specification(model, all, custom);
  }

  /** Returns the consistency models, the strongest first. */
  @Override
  public List<ConsistencyModel> models() {
    return checkers.stream()
        .flatMap(checker -> checker.models().stream())
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  @Override
  public HistoryReport check(List<Operation> history, ConsistencyModel wanted) {
    return checker(wanted).check(history, wanted);
  }

  HistoryChecker checker(ConsistencyModel wanted) {
    return checkers.stream()
        .filter(checker -> checker.models().contains(wanted))
        .findFirst()
        .orElseThrow(() ->
            Values.unknown(
                "--consistency",
                wanted.key(),
                models().stream().map(ConsistencyModel::key).toList()));
  }

  /** Says what is checked, if that is less than the models demand. */
  Optional<String> scope() {
    return checkers.getFirst() instanceof BankChecker bank
        ? Optional.of(bank.scope())
        : Optional.empty();
  }

  Specification perKey() {
    return new Specification(Optional.empty(), List.of(new PerKeyChecker(this)), custom);
  }

  /** Applies the options of the checkers, and refuses those that none of them has. */
  Specification configure(Options options, String name) {
    String subject = "the model " + name;
    Values.require(!models().isEmpty(), subject + " has neither a sequential model nor a checker");
    Specification configured = this;
    for (String option : List.of(Options.EXHAUSTIVE, Options.MAX_STEPS, Options.SETTLE_TIME)) {
      if (options.has(option)) {
        List<HistoryChecker> changed =
            configured.checkers.stream().map(checker -> apply(option, options, checker)).toList();
        if (changed.equals(configured.checkers)) {
          options.refuse(subject, option);
        }
        configured = new Specification(model, changed, custom);
      }
    }
    return configured;
  }

  private static HistoryChecker apply(String option, Options options, HistoryChecker checker) {
    boolean steps = option.equals(Options.MAX_STEPS);
    return switch (checker) {
      case LinearizabilityChecker search when steps -> search.withMaxSteps(options.maxSteps);
      case IsolationChecker isolation when steps -> isolation.withMaxSteps(options.maxSteps);
      case ConsistencyChecker weak when steps -> weak.withMaxSteps(options.maxSteps);
      case IsolationChecker isolation when option.equals(Options.EXHAUSTIVE) ->
          isolation.exhaustive();
      case ConsistencyChecker weak
          when option.equals(Options.SETTLE_TIME)
              && weak.models().contains(ConsistencyModel.EVENTUAL) ->
          weak.withSettleTime(options.settleTime);
      case CompositeChecker composite when steps -> composite.withMaxSteps(options.maxSteps);
      case CompositeChecker composite when option.equals(Options.SETTLE_TIME) ->
          composite.withSettleTime(options.settleTime);
      default -> checker;
    };
  }
}
