package dev.faultline.reports.story;

/**
 * @deprecated Use {@link NodeEventDescriber}.
 */
@Deprecated
public final class StepWords extends NodeEventDescriber {
  private StepWords() {}
}
