package dev.faultline.debugger;

import dev.faultline.recording.NodeStateViewDetector;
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

/** A snapshot of a node's view as ordered field names and values. */
public record NodeState(boolean isDown, Map<String, String> parts) {
  public static NodeState of(NodeId node, Simulation run) {
    Map<String, String> parts = new LinkedHashMap<>();
    Optional<Record> view = run.view(node);
    view.ifPresent(
        present -> fields(present).forEach((name, part) -> parts.put(name, value(part))));
    return new NodeState(view.isEmpty(), parts);
  }

  /** Returns the fields of a view in order, flattening nested views. */
  public static Map<String, @Nullable Object> fields(Record view) {
    Map<String, @Nullable Object> parts = new LinkedHashMap<>();
    RecordShape shape = RecordShape.of(view.getClass());
    for (int i = 0; i < shape.size(); i++) {
      Object part = shape.read(view, i);
      if (part instanceof Record inner && NodeStateViewDetector.isView(inner)) {
        parts.putAll(fields(inner));
      } else {
        parts.put(shape.name(i), part);
      }
    }
    return parts;
  }

  private static String value(@Nullable Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(NodeState::value).orElse("none")
        : String.valueOf(value);
  }

  /** Returns the fields that are equal on all running nodes, if at least two are running. */
  public static Map<String, String> common(Collection<NodeState> states) {
    List<NodeState> full = states.stream().filter(state -> !state.isDown).toList();
    Map<String, String> common = new LinkedHashMap<>();
    if (full.size() > 1) {
      common.putAll(full.getFirst().parts);
      full.forEach(state -> common.entrySet().retainAll(state.parts.entrySet()));
    }
    return common;
  }

  /** Formats the fields on one line, omitting those that are shown elsewhere. */
  public String without(Map<String, String> shown) {
    Map<String, String> own = new LinkedHashMap<>(parts);
    own.entrySet().removeAll(shown.entrySet());
    if (parts.isEmpty()) {
      return isDown ? "down" : "up";
    }
    return own.isEmpty() ? "like the others" : inLine(own);
  }

  static String inLine(Map<String, String> parts) {
    return parts.entrySet().stream()
        .map(part -> part.getKey() + " " + part.getValue())
        .collect(Collectors.joining(" · "));
  }

  /** Returns a line for each field that changed. */
  List<String> changesSince(NodeState before) {
    if (isDown != before.isDown) {
      return List.of(isDown ? "is down" : "is up");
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
}
