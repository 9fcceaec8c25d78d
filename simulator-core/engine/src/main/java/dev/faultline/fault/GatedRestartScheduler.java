package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts the turns of {@link GatedRollingRestart}s. Each is recorded with its actual time. */
final class GatedRestartScheduler {
  private final FaultInjector injector;
  private final Engine engine;
  private final ReadinessProbe probe;

  /** The restarts whose next turn is due, except that the system is not ready. */
  private final Deque<Restart> waiting = new ArrayDeque<>();

  GatedRestartScheduler(FaultInjector injector, Engine engine, ReadinessProbe probe) {
    this.injector = injector;
    this.engine = engine;
    this.probe = probe;
  }

  /**
   * Begins a rolling restart.
   *
   * @param until the time from which no turn begins
   * @param over runs when the last turn has ended, or the time is up
   */
  void begin(
      String id, Effect.RollingRestart rolling, List<NodeId> nodes, long until, Runnable over) {
    Restart restart = new Restart(id, rolling, rolling.batches(nodes), over);
    injector.at(until - 1, restart::abandon);
    restart.becomeDue();
  }

  void on(Fact fact, NodeId node) {
    probe.on(fact, node);
    startIfReady();
  }

  private void startIfReady() {
    if (!waiting.isEmpty() && probe.isReady()) {
      waiting.removeFirst().startTurn();
    }
  }

  private final class Restart {
    private final String id;
    private final Effect.RollingRestart rolling;
    private final List<List<NodeId>> batches;
    private final Runnable over;
    private int started;
    private boolean isAbandoned;

    Restart(String id, Effect.RollingRestart rolling, List<List<NodeId>> batches, Runnable over) {
      this.id = id;
      this.rolling = rolling;
      this.batches = batches;
      this.over = over;
    }

    void becomeDue() {
      if (!isAbandoned) {
        waiting.addLast(this);
        startIfReady();
      }
    }

    /** Like any triggered fault, it begins 1 ns later, so that a replay has the same order. */
    void startTurn() {
      long time = engine.now() + 1;
      FaultAction turn = nextTurn(time);
      probe.restarting(batches.get(started++));
      boolean isLast = started == batches.size();
      injector.at(time, () -> injector.begin(turn, 0, isLast ? over : null));
      if (!isLast) {
        injector.at(time + rolling.every().toNanos(), this::becomeDue);
      }
    }

    private FaultAction nextTurn(long time) {
      return new FaultAction(
          FaultInjector.turnId(id, started + 1),
          new StartCondition.At(Duration.ofNanos(time)),
          Optional.of(rolling.down()),
          FaultTargetAccessor.at(rolling.each(), batches.get(started)));
    }

    void abandon() {
      if (started < batches.size()) {
        isAbandoned = true;
        String rest =
            batches.stream()
                .skip(started)
                .flatMap(List::stream)
                .map(NodeId::name)
                .collect(Collectors.joining(" "));
        String why =
            waiting.remove(this) ? " still waited for the in-sync replicas" : " was cut short";
        injector.skip(
            nextTurn(engine.now()), "the rolling restart" + why + ", and did not restart " + rest);
        over.run();
      }
    }
  }
}
