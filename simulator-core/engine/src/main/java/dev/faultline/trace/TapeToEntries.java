package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A trace listener that formats a run's events as trace entries and passes them to a consumer. */
public record TapeToEntries(Consumer<TraceEntry> sink) implements TraceListener {
  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    String text = content == null ? "" : content.toString();
    sink.accept(
        new TraceEntry.Handled(
            event, time, kind, node, Optional.ofNullable(peer), type.name(), text, cause, message));
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    sink.accept(fact);
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    sink.accept(new TraceEntry.Sent(event, time, from, to, type, content.toString(), number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    sink.accept(message);
  }

  /** Does nothing, because a trace does not contain node states. */
  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}
}
