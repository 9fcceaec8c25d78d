package dev.faultline.reports.story;

import dev.faultline.network.Envelope;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.stateview.ShapeChange;
import dev.faultline.stateview.StateDrawing;
import dev.faultline.stateview.StateView;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a system's {@link StateView} has drawn of a recorded run.
 *
 * @param note says why the drawing is empty although the system has a view
 * @param isBroken whether that is because the view threw
 */
public record DrawnState(StateDrawing drawing, Optional<String> note, boolean isBroken) {
  public static DrawnState of(ExplanationInput account) {
    try {
      return account
          .stateView()
          .map(StateDrawing::new)
          .map(drawing -> draw(drawing, account.recording()))
          .orElseGet(() -> new DrawnState(StateDrawing.empty(), Optional.empty(), false));
    } catch (RuntimeException
        | AssertionError
        | LinkageError
        | StackOverflowError thrown) { // Protocol code.
      String note =
          "The system's state is not drawn, because its StateView threw "
              + thrown
              + place(thrown)
              + ".";
      return new DrawnState(StateDrawing.empty(), Optional.of(note), true);
    }
  }

  /** Returns the view's own line, also if a shape or the JDK threw. */
  private static String place(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .filter(frame -> !frame.getClassName().startsWith(StateView.class.getPackageName()))
        .findFirst()
        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }

  /** Returns why the view draws nothing, if that is a bug in it. */
  public Optional<String> failure() {
    return note.filter(any -> isBroken);
  }

  private static DrawnState draw(StateDrawing drawing, Recording recording) {
    if (recording.incompleteFactTypes().stream().anyMatch(drawing::observes)) {
      String note =
          "The system's state is not drawn, because early events were not kept; with history: full they are.";
      return new DrawnState(StateDrawing.empty(), Optional.of(note), false);
    }
    recording.rareSkippedFacts().forEach(drawing::on);
    // A recording that dropped its older half still has the facts of that half.
    Deque<Reported> facts = new ArrayDeque<>(recording.facts());
    Deque<Reported> silent = new ArrayDeque<>(recording.silentFacts());
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sent) {
        passOn(facts, silent, sent.event() - 1, drawing);
        drawing.onSend(
            sent.event(),
            Envelope.open(sent.content()),
            sent.from().machine(),
            sent.to().machine());
      }
    }
    passOn(facts, silent, Long.MAX_VALUE, drawing);
    // A subject's methods are protocol code too, so they must fail here if at all.
    drawing.changes().stream()
        .map(ShapeChange::subject)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(subject -> Objects.requireNonNull(subject.toString()));
    return new DrawnState(drawing, Optional.empty(), false);
  }

  /** Merges both queues up to an event. Within one event, the silent facts come first. */
  private static void passOn(
      Deque<Reported> facts, Deque<Reported> silent, long until, StateDrawing drawing) {
    while (true) {
      Deque<Reported> next =
          facts.isEmpty()
                  || (!silent.isEmpty() && silent.getFirst().event() <= facts.getFirst().event())
              ? silent
              : facts;
      if (next.isEmpty() || next.getFirst().event() > until) {
        return;
      }
      drawing.on(next.removeFirst());
    }
  }
}
