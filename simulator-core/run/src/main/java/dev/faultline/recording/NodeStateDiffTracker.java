package dev.faultline.recording;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Diffs successive state views of each node, and keeps the fields that changed. */
final class NodeStateDiffTracker {
  private final Map<NodeId, Record> last = new HashMap<>();
  private final List<StateChange> changes = new ArrayList<>();

  private final Map<NodeId, Supplier<Optional<Record>>> skipped = new LinkedHashMap<>();

  /** Postpones a snapshot of a node's state; {@link #catchUp} takes only each node's latest one. */
  void skip(NodeId node, Supplier<Optional<Record>> view) {
    skipped.put(node, view);
  }

  /** Takes the postponed snapshots now, because {@link #catchUp} will come too late for them. */
  void snapshotSkipped() {
    skipped.replaceAll((node, view) -> {
      Optional<Record> snapshot = view.get();
      return () -> snapshot;
    });
  }

  void catchUp(long event) {
    skipped.forEach((node, view) -> view.get().ifPresent(snapshot -> on(event, node, snapshot)));
    skipped.clear();
  }

  void on(long event, NodeId node, Record view) {
    Record before = last.put(node, view);
    if (!compare(event, node, before, view) && before != null) {
      List<String> gone = fieldsOf(before);
      gone.removeAll(fieldsOf(view));
      gone.forEach(field -> changes.add(new StateChange(event, node, field, null)));
    }
  }

  private static List<String> fieldsOf(Record view) {
    List<String> fields = new ArrayList<>();
    RecordShape shape = RecordShape.of(view.getClass());
    for (int i = 0; i < shape.size(); i++) {
      Record part = asView(shape.read(view, i));
      fields.addAll(part == null ? List.of(shape.name(i)) : fieldsOf(part));
    }
    return fields;
  }

  private static @Nullable Record asView(@Nullable Object value) {
    return value instanceof Record part && NodeStateViewDetector.isView(part) ? part : null;
  }

  /**
   * Records the fields that differ between two state snapshots, flattening nested snapshots.
   *
   * @return whether both have the same types, and so the same fields
   */
  private boolean compare(long event, NodeId node, @Nullable Record before, Record now) {
    if (now == before) {
      return true;
    }
    RecordShape shape = RecordShape.of(now.getClass());
    Record same = before != null && before.getClass() == now.getClass() ? before : null;
    boolean hasSameTypes = same != null;
    for (int i = 0; i < shape.size(); i++) {
      if (same != null
          && shape.isIntegral(i)
          && shape.readLong(now, i) == shape.readLong(same, i)) {
        continue;
      }
      Object value = shape.read(now, i);
      Object earlier = same == null ? null : shape.read(same, i);
      Record part = asView(value);
      if (part != null) {
        hasSameTypes &= compare(event, node, earlier instanceof Record one ? one : null, part);
      } else if (same == null || !Objects.equals(value, earlier)) {
        changes.add(new StateChange(event, node, shape.name(i), value));
        hasSameTypes &= asView(earlier) == null;
      }
    }
    return hasSameTypes;
  }

  void stopped(long event, NodeId node) {
    skipped.remove(node);
    if (last.remove(node) != null) {
      changes.add(StateChange.stopped(event, node));
    }
  }

  List<StateChange> changes() {
    return changes;
  }
}
