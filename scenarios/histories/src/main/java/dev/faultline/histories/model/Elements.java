package dev.faultline.histories.model;

import java.util.List;

/** The result of reading a set, of draining a queue, or of a dequeue, which has at most one. */
public record Elements(List<?> values) {
  private static final int MAX_SHOWN = 5;

  public Elements {
    values = List.copyOf(values);
  }

  /** Lists a few elements, and only counts many. */
  String describe() {
    return values.size() <= MAX_SHOWN ? values.toString() : values.size() + " elements";
  }
}
