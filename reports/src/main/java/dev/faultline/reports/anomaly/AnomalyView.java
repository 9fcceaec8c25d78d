package dev.faultline.reports.anomaly;

import java.util.List;

/**
 * A finding as it is displayed: in sentences, and of bounded size.
 *
 * @param frequency how often the anomaly was found; empty if once
 * @param summary what is wrong; empty if the edges say the same
 * @param conclusion what follows from the edges if they contain a cycle; otherwise empty
 * @param omission says how many operations are not shown; may be empty
 */
public record AnomalyView(
    String title,
    String frequency,
    String summary,
    List<Vertex> operations,
    List<Edge> edges,
    String conclusion,
    String omission) {
  /**
   * An operation of the finding.
   *
   * @param outcome {@code ok}, {@code failed} or {@code unknown}
   * @param from the rank of its invocation among the times of the operations that are shown
   * @param to the rank of its completion; after all others if its outcome is unknown
   */
  public record Vertex(
      String label,
      String process,
      String place,
      String outcome,
      List<String> steps,
      int from,
      int to) {}

  /**
   * A dependency.
   *
   * @param from an index into {@link AnomalyView#operations}, as is {@code to}
   * @param relation the relation's key, or {@code path} for a part of a cycle that is not shown
   * @param detail the key that causes the dependency, or the path's length; may be empty
   */
  public record Edge(int from, int to, String relation, String detail, String sentence) {}
}
