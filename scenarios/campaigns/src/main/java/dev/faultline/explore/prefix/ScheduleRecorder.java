package dev.faultline.explore.prefix;

import dev.faultline.disk.SimulatedDisk;
import dev.faultline.node.Context;
import dev.faultline.node.ContextDecorator;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes down a run up to an event as the steps of a schedule. */
final class ScheduleRecorder implements TraceListener, ContextDecorator {
  private final RunSettings settings;
  private final RunOutline outline;
  private final RunOutline.Event last;
  private final List<ScheduleStep> steps = new ArrayList<>();
  private final RecordedMessages messages = new RecordedMessages();
  private final Map<NodeId, Incarnation> incarnations = new HashMap<>();

  /** The client of each open operation. */
  private final Map<Long, NodeId> open = new HashMap<>();

  private final Set<Long> endedBeforeStart = new HashSet<>();
  private long event;
  private long now;
  private boolean isBetweenEvents;
  private @Nullable Handler handler;
  private @Nullable Obstacle obstacle;

  /** The first thing that no step expresses. */
  record Obstacle(long event, String what) {}

  private record Incarnation(RecordingContext<?> context, UnsyncedWrites writes) {}

  /** The running handler. Its step precedes the drops of the messages that it sends. */
  private static final class Handler {
    private final NodeId node;
    private final String type;
    private final int position;

    /** Null for a timer until its action runs. */
    private @Nullable Action action;

    Handler(NodeId node, String type, int position) {
      this.node = node;
      this.type = type;
      this.position = position;
    }
  }

  /**
   * @param outline of the same run
   */
  ScheduleRecorder(RunSettings settings, RunOutline outline, RunOutline.Event last) {
    this.settings = settings;
    this.outline = outline;
    this.last = last;
  }

  /** Must be called before each entry of the event queue, because not each is an event. */
  void beforeEntry(long time) {
    endHandler();
    now = time;
    isBetweenEvents = true;
  }

  Optional<Obstacle> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** Returns the schedule, once the run has passed the last event. */
  Schedule finish() {
    if (settings.network().link().fifo()) {
      // An ordered link would lose them when they arrive.
      messages.drop(message -> message.isDisconnected).forEach(drop -> add(drop, last.time()));
    }
    return new Schedule(steps);
  }

  private boolean isRecording() {
    return obstacle == null && event <= last.number() && now <= last.time();
  }

  private void refuse(String what) {
    if (isRecording()) {
      // What happens between two events prevents only the later one.
      obstacle = new Obstacle(isBetweenEvents ? event + 1 : event, what);
    }
  }

  private void add(Action action, long at) {
    steps.add(new ScheduleStep(action, HandlerInputs.NONE, Optional.of(Duration.ofNanos(at))));
  }

  @Override
  public <M> Context<M> decorate(Context<M> context) {
    NodeId node = context.self();
    if (!node.machine().equals(node)) {
      refuse(node.machine() + " opens a second session");
    }
    if (!isRecording()) {
      return context;
    }
    RecordingContext<M> recording = new RecordingContext<>(context, settings.seed(), this::fire);
    UnsyncedWrites writes = new UnsyncedWrites(how -> refuse("the disk of " + node + " " + how));
    ((SimulatedDisk) context.disk()).setListener(writes);
    incarnations.put(node, new Incarnation(recording, writes));
    return recording;
  }

  private void fire(Action.Fire timer) {
    if (handler != null) {
      handler.action = timer;
    }
  }

  @Override
  public void handled(
      long number,
      long at,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    endHandler();
    event = number;
    isBetweenEvents = false;
    if (!isRecording() || kind == EventKind.FAULT || kind == EventKind.FAULT_END) {
      return;
    } else if (node.equals(Simulation.ADMINISTRATOR)) {
      if (kind != EventKind.START) {
        refuse("an admin command begins");
      }
      return;
    }
    Handler begun = new Handler(node, type.name(), steps.size());
    handler = begun;
    switch (kind) {
      case START -> begun.action = new Action.Start(node);
      case MESSAGE ->
          messages
              .find(message)
              .filter(sent -> sent.content.equals(content))
              .ifPresentOrElse(
                  sent -> begun.action = messages.deliver(sent),
                  () -> refuse(node + " receives a corrupted " + type.name()));
      case SYNC -> {
        Objects.requireNonNull(incarnations.get(node)).writes().completeSync();
        begun.action = new Action.Sync(node);
      }
      case OPERATION -> {
        if (open.containsValue(node)) {
          refuse(node + " has two operations open");
        }
        begun.action = new Action.Invoke(node);
      }
      default -> {}
    }
  }

  @Override
  public void acted(long number, NodeId node, Supplier<Optional<Record>> view) {
    endHandler();
  }

  private void endHandler() {
    Handler ended = handler;
    handler = null;
    if (ended == null) {
      return;
    }
    Incarnation incarnation = incarnations.get(ended.node);
    if (incarnation == null) {
      refuse(ended.node + " starts another program");
    } else if (ended.action == null) {
      refuse(ended.node + " handles '" + ended.type + "'");
    } else {
      steps.add(
          ended.position,
          new ScheduleStep(
              ended.action,
              incarnation.context().takeInputs(),
              Optional.of(Duration.ofNanos(now))));
    }
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    if (fact.fact() instanceof BecameTraitor) {
      refuse(fact.node() + " becomes a traitor");
    }
  }

  @Override
  public void sent(
      long cause, long at, NodeId from, NodeId to, String type, Object content, long number) {
    if (isRecording() && (settings.servers().contains(to) || settings.clients().contains(to))) {
      messages.add(
          number, new RecordedMessages.Message(type, from, to, content, outline.copies(number)));
    }
  }

  @Override
  public void lost(TraceEntry.Lost lost) {
    if (isRecording()) {
      messages
          .find(lost.message())
          .flatMap(messages::lose)
          .ifPresent(drop -> add(drop, lost.time()));
    }
  }

  @Override
  public void held(long number, long at, String why) {
    if (!why.equals(DELAYED) && !why.equals(CLOGGED)) {
      messages.find(number).ifPresent(message -> message.hasArrived = true);
    }
  }

  @Override
  public void stopped(long number, long at, NodeId node, long unhandled, long writes) {
    endHandler();
    Incarnation ended = incarnations.remove(node);
    if (isRecording() && ended != null) {
      add(new Action.Crash(node, ended.writes().outcome()), at);
      messages.stop(node).forEach(drop -> add(drop, at));
      open.values().remove(node);
    }
  }

  @Override
  public void began(long number, long operation) {
    if (handler != null) {
      open.put(operation, handler.node);
      if (endedBeforeStart.remove(operation)) {
        refuse(handler.node + " invokes an operation that has timed out");
      }
    }
  }

  @Override
  public void ended(long number, long operation) {
    if (!isRecording()) {
      return;
    }
    NodeId client = open.remove(operation);
    if (client == null) {
      endedBeforeStart.add(operation);
    } else if (handler == null) {
      add(new Action.Abandon(client), now);
    }
  }
}
