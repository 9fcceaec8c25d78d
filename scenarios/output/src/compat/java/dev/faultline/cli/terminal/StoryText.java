package dev.faultline.cli.terminal;

import dev.faultline.reports.story.Story;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;

/**
 * @deprecated Use {@link ExplanationFormatter}.
 */
@Deprecated
public final class StoryText {
  private StoryText() {}

  public static String of(Story story, RunResult result, Ink ink) {
    return ExplanationFormatter.of(story, result, ink);
  }

  public static String of(Story story, RunResult result, NodeNames names, Ink ink) {
    return ExplanationFormatter.of(story, result, names, ink);
  }
}
