package dev.faultline.reports.story;

/**
 * @deprecated Use {@link ExplanationBuilder}.
 */
@Deprecated
public final class Storyteller extends ExplanationBuilder {
  private Storyteller() {}
}
