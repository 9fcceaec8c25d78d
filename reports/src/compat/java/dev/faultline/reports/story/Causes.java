package dev.faultline.reports.story;

/**
 * @deprecated Use {@link CausalChainWalker}.
 */
@Deprecated
public final class Causes extends CausalChainWalker {
  private Causes() {}
}
