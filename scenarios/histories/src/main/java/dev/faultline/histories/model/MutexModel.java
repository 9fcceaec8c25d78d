package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.check.Verdict;
import dev.faultline.histories.model.MutexOperation.Acquire;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;

/** The sequential model of a lock. The state is whether it is held. */
public record MutexModel(Boolean initial)
    implements ModelWithOwnLinearizer<Boolean, MutexOperation, Record> {
  @Override
  public Optional<Boolean> step(Boolean held, MutexOperation operation, Record result) {
    return Optional.of(stepUnseen(held, operation)).filter(after -> !after.equals(held));
  }

  @Override
  public Boolean stepUnseen(Boolean held, MutexOperation operation) {
    return operation instanceof Acquire;
  }

  @Override
  public Object partition(MutexOperation operation) {
    return "lock";
  }

  @Override
  public String describe(MutexOperation operation, Optional<Record> result) {
    String verb = operation instanceof Acquire ? "acquire" : "release";
    return (result.isPresent() ? verb + "d" : "asked to " + verb) + " the lock";
  }

  @Override
  public HistoryReport check(List<Operation> history, Search search) {
    HistoryReport report = search.run(this, history);
    return report.verdict() == Verdict.VIOLATION
        ? HistoryOperationHelpers.report(
            report.operations(), Optional.of(rename(report.findings().getFirst())))
        : report;
  }

  /**
   * Restates a finding in terms of locks; its last witness is the one that cannot be linearized.
   */
  private Finding rename(Finding general) {
    if (general.type().equals("not-linearizable")) {
      return general; // the search could not tell which operation is at fault
    }
    Operation previous = general.witnesses().getFirst().operation();
    Operation last = general.witnesses().getLast().operation();
    boolean acquired = last.operation() instanceof Acquire;
    LinearizabilityFindingBuilder finding = new LinearizabilityFindingBuilder(this);
    String context = previous.equals(last) ? "" : finding.describe(previous) + ", and ";
    finding.orderInTime(previous, last);
    return finding.build(
        acquired ? "Lock held twice" : "Free lock released",
        context + finding.describe(last) + " while it was " + (acquired ? "held" : "free"));
  }
}
