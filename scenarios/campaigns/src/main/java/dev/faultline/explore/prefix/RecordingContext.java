package dev.faultline.explore.prefix;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.random.KeyedRandom;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The context of one incarnation. It notes the clocks, draws and timers that handlers use. */
final class RecordingContext<M> implements Context<M> {
  private final Context<M> engine;
  private final long baseKey;
  private final Consumer<Action.Fire> onFire;

  /** In the order of their start, by which a schedule selects among those of one name. */
  private final List<RecordingTimer> running = new ArrayList<>();

  /** The difference between the two clocks that the schedule has set last. */
  private OptionalLong wallOffset = OptionalLong.empty();

  private OptionalLong clock = OptionalLong.empty();
  private OptionalLong wallClock = OptionalLong.empty();
  private @Nullable KeyedRandom random;
  private long randomKey;

  RecordingContext(Context<M> engine, long seed, Consumer<Action.Fire> onFire) {
    this.engine = engine;
    this.baseKey = ScheduledRandom.baseKey(seed, engine.self());
    this.onFire = onFire;
  }

  /** Returns what the handler that has just ended needs in order to do the same again. */
  HandlerInputs takeInputs() {
    HandlerInputs inputs =
        new HandlerInputs(
            random instanceof ScheduledRandom scheduled ? scheduled.choices() : List.of(),
            random == null ? 0 : randomKey - baseKey,
            clock,
            wallClock);
    random = null;
    clock = OptionalLong.empty();
    wallClock = OptionalLong.empty();
    return inputs;
  }

  @Override
  public long nanoTime() {
    clock = OptionalLong.of(engine.nanoTime());
    return clock.getAsLong();
  }

  @Override
  public InstantSource clock() {
    return () -> {
      Instant instant = engine.clock().instant();
      long reading = ChronoUnit.NANOS.between(Instant.EPOCH, instant);
      OptionalLong offset = OptionalLong.of(reading - nanoTime());
      if (!offset.equals(wallOffset)) {
        wallOffset = offset;
        wallClock = OptionalLong.of(reading);
      }
      return instant;
    };
  }

  @Override
  public RandomGenerator random() {
    RandomGenerator generator = engine.random();
    if (random == null) {
      random = (KeyedRandom) generator;
      randomKey = random.key();
    }
    return generator;
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return new RecordingTimer(name, action, engine::timer);
  }

  @Override
  public Timer workTimer(String name, Runnable action) {
    return new RecordingTimer(name, action, engine::workTimer);
  }

  @Override
  public boolean drawInjectedError() {
    return engine.drawInjectedError();
  }

  private final class RecordingTimer implements Timer {
    private final String name;
    private final Timer timer;

    RecordingTimer(String name, Runnable action, BiFunction<String, Runnable, Timer> factory) {
      this.name = name;
      this.timer = factory.apply(name, () -> fire(action));
    }

    private void fire(Runnable action) {
      int nth = running.stream().filter(each -> each.name.equals(name)).toList().indexOf(this) + 1;
      running.remove(this);
      onFire.accept(new Action.Fire(self(), name, nth));
      action.run();
    }

    @Override
    public void restart(long delayNanos) {
      timer.restart(delayNanos);
      if (!running.contains(this)) {
        running.add(this);
      }
    }

    @Override
    public void cancel() {
      timer.cancel();
      running.remove(this);
    }

    @Override
    public boolean isRunning() {
      return timer.isRunning();
    }
  }

  @Override
  public NodeId self() {
    return engine.self();
  }

  @Override
  public void send(NodeId to, M message) {
    engine.send(to, message);
  }

  @Override
  public void defer(Runnable action) {
    engine.defer(action);
  }

  @Override
  public Disk disk() {
    return engine.disk();
  }

  @Override
  public Topology topology() {
    return engine.topology();
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    return engine.workers(settings, jobs);
  }

  @Override
  public void report(Fact fact) {
    engine.report(fact);
  }

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    return embed("", wrap);
  }
}
