package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.trace.Fact;
import org.jspecify.annotations.Nullable;

/** A rule for the decisions of a job master, which {@link JobMasterChecker} applies. */
interface JobMasterDecisionCheck {
  /** Returns what is wrong with a new attempt, in words that follow "although", or null. */
  @Nullable ViolationMessage objection(
      AttemptScheduled scheduled, JobMasterStateModel.TaskView task, JobMasterStateModel master);

  /** Returns whether {@link #objection} has anything to check in this attempt. */
  default boolean appliesTo(AttemptScheduled scheduled) {
    return true;
  }

  /** Returns the message for any other decision that is wrong, or null. */
  default @Nullable ViolationMessage violation(Fact decision, JobMasterStateModel master) {
    return null;
  }
}
