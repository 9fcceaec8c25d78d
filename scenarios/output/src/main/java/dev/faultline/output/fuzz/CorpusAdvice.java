package dev.faultline.output.fuzz;

import dev.faultline.campaign.publish.Finding;
import dev.faultline.output.terminal.Rows;
import dev.faultline.values.AbbreviatedLists;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What a campaign's summary says about the regression corpus, apart from its failures.
 *
 * @param moved the folders in the corpus that now hold the findings of the previous campaign
 * @param overrideRetests for each file that failed with other values than those of {@code --set},
 *     the command that runs it with them
 * @param programRetests the commands that run the failures of other programs with this one
 */
public record CorpusAdvice(
    List<Path> moved, Map<Path, String> overrideRetests, List<String> programRetests) {
  static final CorpusAdvice NONE = new CorpusAdvice(List.of(), Map.of(), List.of());

  private static final int SHOWN_RETESTS = 10;

  /** Adds the retests of other programs, and says that earlier commands now name other files. */
  void write(Rows rows) {
    rows.row("retest", AbbreviatedLists.lines(programRetests, SHOWN_RETESTS, command -> command));
    if (!moved.isEmpty()) {
      rows.row(
          "moved",
          List.of(
              "the previous campaign's report is deleted, and its "
                  + (moved.size() == 1 ? "failure is" : moved.size() + " failures are")
                  + " now in",
              String.valueOf(moved.size() == 1 ? moved.getFirst() : moved.getFirst().getParent())));
    }
  }

  /** Adds the command that runs a stored failure with this campaign's settings, if they differ. */
  void writeRetest(Rows rows, Finding finding) {
    String retest = overrideRetests.get(finding.folder());
    if (retest != null) {
      rows.row("", "it ran with its stored settings, which differ from this campaign's --set");
      rows.whole("retest", retest);
      rows.row("", "other settings also change the timing, so a pass does not prove a fix");
    }
  }
}
