package dev.faultline.stateview;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** The logs of the servers. Indexes range from 1 to 2<sup>31</sup> - 1, and a log may have gaps. */
@API(status = API.Status.STABLE)
public final class LogShape {
  private final StateDrawing drawing;
  private final int shape;

  LogShape(StateDrawing drawing, int shape) {
    this.drawing = drawing;
    this.shape = shape;
  }

  /** Sets an entry. An epoch of 0 stands for none, as for a value that was only learned. */
  public void set(NodeId node, long index, long epoch) {
    change(ShapeChange.Kind.ENTRY, node, index, epoch);
  }

  /** Removes the entries after an index. */
  public void truncateAfter(NodeId node, long index) {
    change(ShapeChange.Kind.TRUNCATE, node, index, 0);
  }

  /** Sets the index up to which a server knows its entries to be committed. */
  public void commit(NodeId node, long index) {
    change(ShapeChange.Kind.COMMIT, node, index, 0);
  }

  /** Sets the last index that a server's snapshot covers; 0 for none. */
  public void snapshot(NodeId node, long index) {
    change(ShapeChange.Kind.SNAPSHOT, node, index, 0);
  }

  private void change(ShapeChange.Kind kind, NodeId node, long index, long epoch) {
    if (index < 0 || index > Integer.MAX_VALUE || epoch < 0) {
      throw new IllegalArgumentException(
          "expected a log index from 0 to 2^31 - 1 and an epoch of at least 0, got "
              + index
              + " and "
              + epoch);
    }
    drawing.change(shape, kind, null, node, index, epoch, "");
  }
}
