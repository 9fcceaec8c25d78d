package dev.faultline.recording;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change of one field in a node's state view.
 *
 * @param event the event after which the field had this value
 * @param field the name of the field; empty if the node stopped, which clears all its fields
 * @param value null also if the view no longer has the field
 */
public record StateChange(long event, NodeId node, String field, @Nullable Object value) {
  static StateChange stopped(long event, NodeId node) {
    return new StateChange(event, node, "", null);
  }

  /** Formats the value for display. */
  public String text() {
    return text(value);
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Optional<?> optional -> text(optional.orElse(null));
      case List<?> list ->
          list.stream().map(StateChange::text).collect(Collectors.joining(", ", "[", "]"));
      default -> value.toString();
    };
  }
}
