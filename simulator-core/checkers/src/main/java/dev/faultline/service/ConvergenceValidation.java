package dev.faultline.service;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.ConsistencyValidation;
import dev.faultline.check.Ending;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;
import java.util.Optional;

/** The check {@code eventual}. A run that has it ends with final reads of the quiescent system. */
public record ConvergenceValidation(HistoryChecker checker) implements Validation {
  @Override
  public String name() {
    return ConsistencyModel.EVENTUAL.key();
  }

  /** Returns the result of a run that had no final reads. */
  @Override
  public Judgement judge(Ending ending) {
    return undecided("the run has no recovery phase, or ended before the final reads");
  }

  /** Checks the final reads between two virtual times, in nanoseconds. */
  public Judgement judgeFinalReads(List<Operation> history, long from, long end) {
    if (history.reversed().stream()
        .noneMatch(read -> read.invoked() >= from && read.outcome() instanceof Outcome.Ok)) {
      return undecided("no final read returned a result");
    }
    HistoryChecker settled =
        switch (checker) {
          case ConsistencyChecker own -> own.withFinalReadsFrom(from);
          case MultiPartOperationChecker composite -> composite.withFinalReadsFrom(from);
          default -> checker;
        };
    return new ConsistencyValidation(settled, ConsistencyModel.EVENTUAL).judge(history, end);
  }

  private static Judgement undecided(String why) {
    return new Judgement(Verdict.UNDECIDED, 0, Optional.of(why), Optional.empty());
  }
}
