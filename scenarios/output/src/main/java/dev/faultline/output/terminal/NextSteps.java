package dev.faultline.output.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The paths and commands at the end of a summary. The verbose one lists more, as rows. */
public final class NextSteps {
  private record Step(String label, String text) {}

  private final Rows verbose;
  private final List<Step> main = new ArrayList<>();

  public NextSteps(TerminalStyle ink) {
    this.verbose = new Rows(ink);
  }

  /** Adds a step to both summaries; its label is in lower case. */
  public NextSteps add(String label, String text) {
    verbose.whole(label, text);
    return addToConcise(label, text);
  }

  /** Adds a step that the verbose summary leaves out, or has in another form. */
  public NextSteps addToConcise(String label, String text) {
    main.add(new Step(label.substring(0, 1).toUpperCase(Locale.ROOT) + label.substring(1), text));
    return this;
  }

  /** Adds the command that repeats a run, which comes first if the run needs a closer look. */
  public NextSteps replay(String command, boolean isNeeded) {
    verbose.whole("replay", command);
    if (isNeeded) {
      main.addFirst(new Step("Reproduce", command));
    }
    return this;
  }

  /** Returns the rows of the verbose summary, to which details can be added. */
  public Rows verbose() {
    return verbose;
  }

  public SummaryLayout addTo(SummaryLayout layout) {
    main.forEach(step -> layout.next(step.label(), step.text()));
    return layout;
  }
}
