package dev.faultline.reports.page;

import java.util.Map;

/** Supplies the data of a family's own views on the report page. */
public interface ReportPagePlugin {
  /**
   * Returns the data of a run by the name under which the page reads it; empty for other families.
   *
   * @param share the number of runs that share the page's size budget
   */
  Map<String, Record> of(PageRun run, int share);
}
