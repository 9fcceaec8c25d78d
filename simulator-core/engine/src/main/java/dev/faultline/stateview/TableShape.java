package dev.faultline.stateview;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** A table with a row for each node that has a cell. A cell keeps its text, also across a crash. */
@API(status = API.Status.STABLE)
public final class TableShape {
  private final StateDrawing drawing;
  private final int shape;

  TableShape(StateDrawing drawing, int shape) {
    this.drawing = drawing;
    this.shape = shape;
  }

  /** Adds a column that draws a number in {@link dev.faultline.node.Node#view} as a queue. */
  public TableShape withQueue(String field) {
    drawing.addField(shape, field);
    return this;
  }

  /** Sets a cell of a table without subjects. */
  public void set(NodeId node, String column, String text, Tone tone) {
    drawing.cell(shape, null, node, column, text, tone);
  }

  /** Sets a cell in the table of a {@linkplain Shapes subject}. */
  public void set(Object subject, NodeId node, String column, String text, Tone tone) {
    drawing.cell(shape, subject, node, column, text, tone);
  }

  /** Empties a node's cells for all subjects, as when it has lost its disk. */
  public void clear(NodeId node) {
    drawing.change(shape, ShapeChange.Kind.CLEAR, null, node, 0, 0, "");
  }
}
