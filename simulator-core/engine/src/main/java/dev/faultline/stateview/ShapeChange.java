package dev.faultline.stateview;

import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * One change of a shape.
 *
 * @param shape an index into {@link StateDrawing#shapes}
 * @param position the index in a log, or that of a column or step
 * @param number the epoch of an entry, or the page's code of a cell's {@link Tone}
 */
public record ShapeChange(
    long event,
    int shape,
    Kind kind,
    @Nullable Object subject,
    @Nullable NodeId node,
    long position,
    long number,
    String text) {
  public enum Kind {
    ENTRY,
    TRUNCATE,
    COMMIT,
    SNAPSHOT,
    CELL,
    CLEAR
  }
}
