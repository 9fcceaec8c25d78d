package dev.faultline.stateview;

import java.util.List;

/**
 * A shape as it was declared.
 *
 * @param labels the columns of a table, the steps of a row, or the name of a log's epochs
 * @param fields components of the nodes' own views, which a table draws as queues
 */
public record ViewShape(Kind kind, String title, List<String> labels, List<String> fields) {
  public enum Kind {
    LOG,
    TABLE,
    STEPS
  }

  public ViewShape {
    labels = List.copyOf(labels);
    fields = List.copyOf(fields);
  }
}
