package dev.faultline.histories;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.ExampleChoice;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Model;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.histories.model.BankChecker;
import dev.faultline.histories.model.PerKeyChecker;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.isolation.IsolationChecker;
import dev.faultline.service.MultiPartOperationChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a history is checked against.
 *
 * @param custom whether it runs a user's code, whose exceptions are not internal errors
 */
record HistorySpecification(
    Optional<Model<?, ?, ?>> model, List<HistoryChecker> checkers, boolean custom)
    implements HistoryChecker {
  static HistorySpecification of(Model<?, ?, ?> model) {
    return of(Optional.of(model), List.of(), false);
  }

  /** Adds the checkers that follow from the model, where none of the given ones replaces them. */
  static HistorySpecification of(
      Optional<Model<?, ?, ?>> model, List<HistoryChecker> given, boolean custom) {
    List<HistoryChecker> all = new ArrayList<>(given);
    model.ifPresent(present -> {
      all.add(new LinearizabilityChecker(present));
      all.add(ConsistencyChecker.of(present));
    });
    all.replaceAll(HistorySpecification::withClearestExamples);
    return new HistorySpecification(model, all, custom);
  }

  private static HistoryChecker withClearestExamples(HistoryChecker checker) {
    return switch (checker) {
      case LinearizabilityChecker search -> search.withExamples(ExampleChoice.CLEAREST);
      case ConsistencyChecker weak -> weak.withExamples(ExampleChoice.CLEAREST);
      case MultiPartOperationChecker composite -> composite.withExamples(ExampleChoice.CLEAREST);
      default -> checker;
    };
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
            ParsedValueHelpers.unknown(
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

  HistorySpecification perKey() {
    return new HistorySpecification(Optional.empty(), List.of(new PerKeyChecker(this)), custom);
  }

  /** Applies the options of the checkers, and refuses those that none of them has. */
  HistorySpecification configure(HistoryReaderOptions options, String name) {
    String subject = "the model " + name;
    ParsedValueHelpers.require(
        !models().isEmpty(), subject + " has neither a sequential model nor a checker");
    HistorySpecification configured = this;
    for (String option :
        List.of(
            HistoryReaderOptions.EXHAUSTIVE,
            HistoryReaderOptions.MAX_STEPS,
            HistoryReaderOptions.SETTLE_TIME)) {
      if (options.has(option)) {
        List<HistoryChecker> changed =
            configured.checkers.stream().map(checker -> apply(option, options, checker)).toList();
        if (changed.equals(configured.checkers)) {
          options.refuse(subject, option);
        }
        configured = new HistorySpecification(model, changed, custom);
      }
    }
    return configured;
  }

  private static HistoryChecker apply(
      String option, HistoryReaderOptions options, HistoryChecker checker) {
    boolean steps = option.equals(HistoryReaderOptions.MAX_STEPS);
    return switch (checker) {
      case LinearizabilityChecker search when steps -> search.withMaxSteps(options.maxSteps);
      case IsolationChecker isolation when steps -> isolation.withMaxSteps(options.maxSteps);
      case ConsistencyChecker weak when steps -> weak.withMaxSteps(options.maxSteps);
      case IsolationChecker isolation when option.equals(HistoryReaderOptions.EXHAUSTIVE) ->
          isolation.exhaustive();
      case ConsistencyChecker weak
          when option.equals(HistoryReaderOptions.SETTLE_TIME)
              && weak.models().contains(ConsistencyModel.EVENTUAL) ->
          weak.withSettleTime(options.settleTime);
      case MultiPartOperationChecker composite when steps ->
          composite.withMaxSteps(options.maxSteps);
      case MultiPartOperationChecker composite
          when option.equals(HistoryReaderOptions.SETTLE_TIME) ->
          composite.withSettleTime(options.settleTime);
      default -> checker;
    };
  }
}
