package dev.faultline.cli.debug;

import dev.faultline.recording.Views;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a node says of itself.
 *
 * @param parts its names and values, in order; empty while the node is down
 */
record Picture(Map<String, String> parts) {
  static Picture of(NodeId node, Simulation run) {
    Map<String, String> parts = new LinkedHashMap<>();
    run.view(node).ifPresent(view -> add(view, parts));
    return new Picture(parts);
  }

  /** The parts of a view that is made of others are parts like all. */
  private static void add(Record view, Map<String, String> parts) {
    RecordShape shape = RecordShape.of(view.getClass());
    for (int i = 0; i < shape.size(); i++) {
      Object part = shape.read(view, i);
      if (part instanceof Record inner && Views.isView(inner)) {
        add(inner, parts);
      } else {
        parts.put(shape.name(i), value(part));
      }
    }
  }

  private static String value(@Nullable Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(Picture::value).orElse("none")
        : String.valueOf(value);
  }

  /** The parts that are the same in all of some pictures; none when there is one. */
  static Map<String, String> alike(Collection<Picture> pictures) {
    List<Picture> full = pictures.stream().filter(picture -> !picture.isEmpty()).toList();
    Map<String, String> alike = new LinkedHashMap<>();
    if (full.size() > 1) {
      alike.putAll(full.getFirst().parts);
      full.forEach(picture -> alike.entrySet().retainAll(picture.parts.entrySet()));
    }
    return alike;
  }

  /** In a line, but for what is told elsewhere. */
  String without(Map<String, String> told) {
    Map<String, String> own = new LinkedHashMap<>(parts);
    own.entrySet().removeAll(told.entrySet());
    if (isEmpty()) {
      return "down";
    }
    return own.isEmpty() ? "like the others" : inLine(own);
  }

  /** Some parts in a line. */
  static String inLine(Map<String, String> parts) {
    return parts.entrySet().stream()
        .map(part -> part.getKey() + " " + part.getValue())
        .collect(Collectors.joining(" · "));
  }

  /** What is different, a line for each part. */
  List<String> changesSince(Picture before) {
    if (isEmpty() != before.isEmpty()) {
      return List.of(isEmpty() ? "is down" : "is up");
    }
    List<String> changes = new ArrayList<>();
    parts.forEach((part, value) -> {
      String old = before.parts.getOrDefault(part, "");
      if (!old.equals(value)) {
        changes.add(part + " " + old + " → " + value);
      }
    });
    return changes;
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }
}
