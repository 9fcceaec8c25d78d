package dev.faultline.reports.story;

/**
 * @deprecated Use {@link PartitionSideFinder}.
 */
@Deprecated
public final class Sides extends PartitionSideFinder {
  private Sides() {}
}
