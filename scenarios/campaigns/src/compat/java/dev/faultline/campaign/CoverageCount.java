package dev.faultline.campaign;

import java.util.Collection;

/**
 * @deprecated Use {@link CoverageAccumulator}.
 */
@Deprecated
public final class CoverageCount extends CoverageAccumulator {
  public CoverageCount(Collection<String> kinds) {
    super(kinds);
  }
}
