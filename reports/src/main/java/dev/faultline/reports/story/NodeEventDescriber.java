package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Step;
import dev.faultline.trace.KernelHandlerNames;
import dev.faultline.values.RecordShape;
import java.util.Optional;

/** Describes what a node did in an event, as a phrase that follows the node's name. */
public final class NodeEventDescriber {
  NodeEventDescriber() {}

  /**
   * Describes what the node did in this event, for example {@code "handles RequestVote from n2"}.
   */
  public static String of(Step step) {
    return switch (step.kind()) {
      case START -> "starts";
      case MESSAGE ->
          "handles " + step.type() + (step.peer() == null ? "" : " from " + step.peer());
      case TIMER -> signal(step).orElse("has its timer " + step.type() + " fire");
      case SYNC -> "has its writes on disk";
      case SYNC_FAILED -> "cannot write to its disk";
      case OPERATION -> "begins " + step.type();
      case FAULT -> "fault " + step.type() + " begins";
      case FAULT_END -> "fault " + step.type() + " ends";
    };
  }

  /** Describes an operating-system signal, which is recorded as a timer; empty for real timers. */
  public static Optional<String> signal(Step step) {
    String peer =
        step.content() instanceof Record news && RecordShape.of(news.getClass()).size() == 1
            ? " to " + RecordShape.of(news.getClass()).read(news, 0)
            : "";
    return switch (step.type()) {
      case KernelHandlerNames.STOP -> Optional.of("gets the signal to stop");
      case KernelHandlerNames.REFUSED -> Optional.of("has its connection" + peer + " refused");
      case KernelHandlerNames.DISCONNECTED -> Optional.of("loses its connection" + peer);
      default -> Optional.empty();
    };
  }
}
