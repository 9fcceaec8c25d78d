package dev.faultline.cli.record;

/**
 * @deprecated Use {@link ReportPageDataAssembler}.
 */
@Deprecated
public final class PageRuns extends ReportPageDataAssembler {
  private PageRuns() {}
}
