package dev.faultline.reports.story;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.Availability;
import dev.faultline.reports.Units;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.TreeSet;

/** Describes a run without a violation by listing its faults. */
final class NoViolationStory {
  private final Account account;
  private final RunResult result;

  NoViolationStory(Account account) {
    this.account = account;
    this.result = account.result();
  }

  Story story() {
    List<FaultSpan> faults = account.faults();
    return new Story(
        Story.Opening.FAULTS,
        headline(faults.size()),
        "",
        "",
        List.of(),
        Picture.of(new TreeSet<>(), List.of(), faults));
  }

  private String headline(int faults) {
    if (result.verdict() == Verdict.UNDECIDED) {
      return "Undecided: "
          + result.undecided().stream()
              .findFirst()
              .or(() ->
                  result.checks().stream()
                      .filter(check -> check.verdict() == Verdict.UNDECIDED)
                      .map(NoViolationStory::words)
                      .findFirst())
              .orElse("nothing was checked");
    }
    Availability availability = result.availability();
    if (availability.due() == 0 || (faults == 0 && availability.share() == 1)) {
      return "No rule was broken";
    }
    return "No rule was broken; availability was " + Units.percent(availability.share());
  }

  private static String words(CheckResult check) {
    return check.name() + check.why().map(why -> ", " + why).orElse("");
  }
}
