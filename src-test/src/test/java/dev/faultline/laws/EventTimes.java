package dev.faultline.laws;

import dev.faultline.node.Context;
import dev.faultline.node.ContextDecorator;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records when each handler of a run ran, and since when it had been waited for. */
final class EventTimes implements TraceListener, ContextDecorator {
  /**
   * @param since when its message was sent, or else the time of the event that caused it
   * @param message the number of its message; 0 for none
   */
  record Handler(
      long event, EventKind kind, String node, String type, long message, long since, long time) {
    long elapsed() {
      return time - since;
    }
  }

  record Message(long event, long number, String from, String to, Object content, long time) {}

  /** A timer that was started at {@code since} with this delay, and fired at {@code time}. */
  record Expiry(String node, long delay, long since, long time) {}

  final List<Handler> handlers = new ArrayList<>();
  final List<Message> messages = new ArrayList<>();
  final List<Expiry> expiries = new ArrayList<>();

  private final Map<Long, Long> eventTimes = new HashMap<>();
  private final Map<Long, Long> sendTimes = new HashMap<>();
  private long now;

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
    now = time;
    eventTimes.put(event, time);
    if (kind != EventKind.FAULT && kind != EventKind.FAULT_END) {
      long since =
          message == 0 ? eventTimes.getOrDefault(cause, 0L) : sendTimes.getOrDefault(message, 0L);
      handlers.add(new Handler(event, kind, node.name(), type.name(), message, since, time));
    }
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    sendTimes.put(number, time);
    messages.add(new Message(event, number, from.name(), to.name(), content, time));
  }

  @Override
  public void reported(TraceEntry.Reported fact) {}

  @Override
  public void lost(TraceEntry.Lost message) {}

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}

  @Override
  public <M> Context<M> decorate(Context<M> context) {
    return new ForwardingContext<>(context) {
      @Override
      public void send(NodeId to, M message) {
        context.send(to, message);
      }

      @Override
      public Timer timer(String name, Runnable action) {
        return new ObservedTimer(context, name, action);
      }
    };
  }

  private final class ObservedTimer implements Timer {
    private final Timer timer;
    private long delay;
    private long since;

    ObservedTimer(Context<?> context, String name, Runnable action) {
      timer =
          context.timer(
              name,
              () -> {
                expiries.add(new Expiry(context.self().name(), delay, since, now));
                action.run();
              });
    }

    @Override
    public void restart(long delayNanos) {
      delay = delayNanos;
      since = now;
      timer.restart(delayNanos);
    }

    @Override
    public void cancel() {
      timer.cancel();
    }

    @Override
    public boolean isRunning() {
      return timer.isRunning();
    }
  }
}
