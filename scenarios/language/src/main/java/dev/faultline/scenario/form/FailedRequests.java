package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.DataFileRow;
import dev.faultline.scenario.datafile.RowFilter;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the rows of failed requests in a load test's export or an access log. Their durations
 * are those of a refusal or a timeout, and not of work.
 *
 * @param outcomes the columns that tell how a request ended, the most reliable first
 */
record FailedRequests(List<Integer> outcomes) {
  static final FailedRequests NONE = new FailedRequests(List.of());

  /**
   * Matches an HTTP error, the status 0 of a request without a response, and JMeter's text for
   * that.
   */
  private static final Pattern FAILURE = Pattern.compile("(?i)false|[45][0-9]{2}|0+|Non HTTP .*");

  /** Returns {@link #NONE} if the user's filter selects rows by one of these headings. */
  static FailedRequests in(TableColumns columns, List<String> headings, RowFilter filter) {
    List<Integer> outcomes =
        headings.stream().flatMap(name -> columns.find(name).stream().boxed()).toList();
    return outcomes.stream().anyMatch(filter::looksAt) ? NONE : new FailedRequests(outcomes);
  }

  /** The first cell that is not empty decides, because a tool may expect a status such as 404. */
  boolean include(DataFileRow row) {
    return outcomes.stream()
        .map(row::cell)
        .filter(cell -> !cell.isEmpty())
        .findFirst()
        .filter(cell -> FAILURE.matcher(cell).matches())
        .isPresent();
  }

  /** Returns the option that keeps these rows. */
  String optionToKeep(TableColumns columns) {
    return "where: { " + columns.headings().get(outcomes.getFirst()) + ": \"*\" }";
  }
}
