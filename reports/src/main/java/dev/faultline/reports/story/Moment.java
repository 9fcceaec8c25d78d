package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.values.NodeNames;
import java.util.List;
import java.util.Optional;

/**
 * A part of a run with a story of its own.
 *
 * @param kind a noun, such as {@code fault}, {@code election} or {@code slowest operation}
 * @param time virtual nanoseconds
 * @param option the option of {@code explain} that selects it, such as {@code --fault 2}
 * @param subjects those of the system's state view that the story follows
 * @param story its headline is the moment's title, and its reason says what it omits
 */
public record Moment(
    String kind,
    long time,
    String option,
    Optional<FaultSpan> fault,
    List<Object> subjects,
    Story story) {
  public Moment {
    subjects = List.copyOf(subjects);
  }

  /** Returns a copy whose sentences use the nodes' display names. */
  public Moment named(NodeNames names) {
    return new Moment(kind, time, option, fault, subjects, story.named(names));
  }
}
