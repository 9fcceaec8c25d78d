package dev.faultline.scenario.form;

/**
 * @deprecated Use {@link WordListFormatter}.
 */
@Deprecated
public final class Words extends WordListFormatter {
  private Words() {}
}
