package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Step;
import java.util.List;

/** A run with the indexes that all of its stories share. */
record RunIndex(
    ExplanationInput account,
    SentMessageIndex sent,
    SubjectIndex subjects,
    RecordedOperations operations,
    MessageLabeler labeler) {

  RunIndex(ExplanationInput account, DrawnState state) {
    this(
        account,
        new SentMessageIndex(account.recording(), 0, Long.MAX_VALUE),
        new SubjectIndex(account, state.drawing().changes()),
        new RecordedOperations(account),
        new MessageLabeler(account.recording()));
  }

  /** Returns the retained events from one number to another, both included. */
  List<Step> steps(long first, long last) {
    List<Step> all = account.recording().steps();
    long dropped = account.recording().events() - all.size();
    int from = Math.clamp(first - dropped - 1, 0, all.size());
    return all.subList(from, Math.clamp(last - dropped, from, all.size()));
  }
}
