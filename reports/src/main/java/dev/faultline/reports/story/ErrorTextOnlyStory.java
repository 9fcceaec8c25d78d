package dev.faultline.reports.story;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.reports.story.Story.Picture;
import java.util.List;
import java.util.TreeSet;

/**
 * Explains a violation that comes with only an error text and no evidence, such as a limit on
 * messages per operation or a user's own check. The cause is unknown, so the explanation lists the
 * run's faults.
 */
final class ErrorTextOnlyStory {
  private final Account account;
  private final Violation violation;

  ErrorTextOnlyStory(Account account, Violation violation) {
    this.account = account;
    this.violation = violation;
  }

  Story story() {
    return new Story(
        Story.Opening.FAULTS,
        ViolationHeadline.of(violation.message()),
        account.rule(violation.check()).map(Invariant::reason).orElse(""),
        "",
        List.of(),
        Picture.of(new TreeSet<>(), List.of(), account.faults()));
  }
}
