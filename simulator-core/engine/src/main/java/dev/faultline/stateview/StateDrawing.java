package dev.faultline.stateview;

import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a {@link StateView}, and keeps what it draws. */
public final class StateDrawing {
  /** A fact that the view has marked as a key moment. */
  public record KeyFact(String kind, Reported fact) {}

  /** In the order of {@code TONES} in the page's {@code shapes/data.ts}. */
  private static final List<Tone> TONES = List.of(Tone.NEUTRAL, Tone.PENDING, Tone.GOOD, Tone.BAD);

  private final List<ViewShape> shapes = new ArrayList<>();
  private final List<ShapeChange> changes = new ArrayList<>();
  private final List<KeyFact> keyFacts = new ArrayList<>();
  private final Map<Class<?>, Boolean> observed = new HashMap<>();
  private final StateView view;
  private long event;
  private @Nullable Reported fact;

  public StateDrawing(StateView.Provider provider) {
    view = provider.stateView(new Shapes(this));
  }

  /** Returns a drawing without shapes. */
  public static StateDrawing empty() {
    return new StateDrawing(shapes -> (fact, node) -> {});
  }

  public boolean observes(Class<?> type) {
    return observed.computeIfAbsent(
        type, any -> view.observes().stream().anyMatch(each -> each.isAssignableFrom(type)));
  }

  /** Passes a fact to the view. One between events counts for the latest event. */
  public void on(Reported reported) {
    if (observes(reported.fact().getClass())) {
      event = Math.max(event, reported.event());
      fact = reported;
      view.on(reported.fact(), reported.node());
      fact = null;
    }
  }

  public void onSend(long inEvent, Object message, NodeId from, NodeId to) {
    event = Math.max(event, inEvent);
    view.onSend(message, from, to);
  }

  public List<ViewShape> shapes() {
    return Collections.unmodifiableList(shapes);
  }

  /** Returns the changes in the order of their events. */
  public List<ShapeChange> changes() {
    return Collections.unmodifiableList(changes);
  }

  public List<KeyFact> keyFacts() {
    return Collections.unmodifiableList(keyFacts);
  }

  int declare(ViewShape.Kind kind, String title, List<String> labels, List<String> fields) {
    shapes.add(new ViewShape(kind, title, labels, fields));
    return shapes.size() - 1;
  }

  void addField(int index, String field) {
    ViewShape shape = shapes.get(index);
    List<String> fields = Stream.concat(shape.fields().stream(), Stream.of(field)).toList();
    shapes.set(index, new ViewShape(shape.kind(), shape.title(), shape.labels(), fields));
  }

  void cell(
      int shape,
      @Nullable Object subject,
      @Nullable NodeId node,
      String label,
      String text,
      Tone tone) {
    List<String> labels = shapes.get(shape).labels();
    int position = labels.indexOf(label);
    if (position < 0) {
      throw new IllegalArgumentException(
          "'" + shapes.get(shape).title() + "' has no '" + label + "', only " + labels);
    }
    change(
        shape,
        ShapeChange.Kind.CELL,
        subject,
        node,
        position,
        TONES.indexOf(tone),
        Objects.requireNonNull(text));
  }

  void change(
      int shape,
      ShapeChange.Kind kind,
      @Nullable Object subject,
      @Nullable NodeId node,
      long position,
      long number,
      String text) {
    changes.add(new ShapeChange(event, shape, kind, subject, node, position, number, text));
  }

  void keyMoment(String kind) {
    if (fact == null) {
      throw new IllegalStateException("only a fact can be a key moment, not a message");
    }
    keyFacts.add(new KeyFact(kind, fact));
  }
}
