package dev.faultline.reports.page;

import static dev.faultline.reports.page.ColumnWriter.Kind.DELTA;
import static dev.faultline.reports.page.ColumnWriter.Kind.PLAIN;

import dev.faultline.reports.story.ContentFormatter;
import dev.faultline.stateview.ShapeChange;
import dev.faultline.stateview.StateDrawing;
import dev.faultline.stateview.ViewShape;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Builds the page's table of the changes that a system's state view has drawn. */
final class ShapeTable {
  private final List<ViewShape> shapes;
  private final ColumnWriter columns =
      new ColumnWriter(DELTA, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN);
  private final StringTable texts = new StringTable();
  private final Map<Object, Integer> subjects = new HashMap<>();

  ShapeTable(StateDrawing drawing, NodeIndex nodes) {
    shapes = drawing.shapes();
    // Index 0 stands for no subject and no text.
    texts.indexOf("");
    Map<Integer, long[]> positions = new HashMap<>();
    for (ShapeChange change : drawing.changes()) {
      NodeId id = change.node();
      if (id != null && !nodes.has(id)) {
        continue;
      }
      int node = id == null ? 0 : nodes.of(id);
      // Consecutive indexes of a log compress far better as differences.
      long[] last = positions.computeIfAbsent(node, first -> new long[1]);
      long distance = change.position() - last[0];
      last[0] = change.position();
      Object subject = change.subject();
      columns.row(
          change.event(),
          change.shape(),
          code(change.kind()),
          subject == null
              ? 0
              : subjects.computeIfAbsent(
                  subject,
                  first ->
                      texts.indexOf(EventDetailTables.shortened(ContentFormatter.name(first)))),
          node,
          distance < 0 ? -2 * distance - 1 : 2 * distance,
          change.number(),
          change.text().isEmpty() ? 0 : texts.indexOf(EventDetailTables.shortened(change.text())));
    }
  }

  /** Returns an index into {@code SHAPE_CHANGES} in the page's {@code shapes/data.ts}. */
  private static int code(ShapeChange.Kind kind) {
    return switch (kind) {
      case ENTRY -> 0;
      case TRUNCATE -> 1;
      case COMMIT -> 2;
      case SNAPSHOT -> 3;
      case CELL -> 4;
      case CLEAR -> 5;
    };
  }

  List<ReportPageData.ShapeData> shapes() {
    return shapes.stream()
        .map(shape ->
            new ReportPageData.ShapeData(
                shape.kind().name().toLowerCase(Locale.ROOT),
                shape.title(),
                shape.labels(),
                shape.fields()))
        .toList();
  }

  ColumnWriter columns() {
    return columns;
  }

  List<String> texts() {
    return texts.names();
  }

  /** Returns the indexes of subjects in {@link #texts}. */
  List<Integer> indexesOf(List<Object> some) {
    return some.stream().map(subjects::get).filter(Objects::nonNull).toList();
  }
}
