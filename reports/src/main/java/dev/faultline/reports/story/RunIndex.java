package dev.faultline.reports.story;

/** A run with the indexes that all of its stories share. */
record RunIndex(
    Account account,
    SentMessageIndex sent,
    SubjectIndex subjects,
    RecordedOperations operations,
    MessageLabeler labeler) {

  RunIndex(Account account, DrawnState state) {
    this(
        account,
        new SentMessageIndex(account.recording(), 0, Long.MAX_VALUE),
        new SubjectIndex(account, state.drawing().changes()),
        new RecordedOperations(account),
        new MessageLabeler(account.recording()));
  }
}
