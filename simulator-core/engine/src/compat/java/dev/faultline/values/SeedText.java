package dev.faultline.values;

/**
 * @deprecated Use {@link SeedParser}.
 */
@Deprecated
public final class SeedText extends SeedParser {
  private SeedText() {}
}
