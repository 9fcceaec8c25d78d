package dev.faultline.reports.story;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.reports.story.Story.Picture;
import java.util.List;
import java.util.TreeSet;

/**
 * The story of a violation that has only a message, such as too many messages per operation or the
 * finding of a user's own check. Its cause is unknown, so the story lists the faults.
 */
final class MessageOnlyStory {
  private final Account account;
  private final Violation violation;

  MessageOnlyStory(Account account, Violation violation) {
    this.account = account;
    this.violation = violation;
  }

  Story story() {
    return new Story(
        Story.Opening.FAULTS,
        Headline.of(violation.message()),
        account.rule(violation.check()).map(Invariant::reason).orElse(""),
        "",
        List.of(),
        Picture.of(new TreeSet<>(), List.of(), account.faults()));
  }
}
