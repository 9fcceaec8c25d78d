package dev.faultline.node;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;

/** The graceful shutdown of one incarnation: it exits, or is killed after its grace period. */
final class GracefulShutdown implements Shutdown {
  private final Machine<?> machine;
  private final Engine engine;
  private final long incarnation;
  private final long graceNanos;

  GracefulShutdown(Machine<?> machine, Engine engine, long graceNanos) {
    this.machine = machine;
    this.engine = engine;
    this.incarnation = machine.incarnation();
    this.graceNanos = graceNanos;
    engine.schedule(engine.now() + graceNanos, (Event due) -> end(Termination.KILL));
  }

  @Override
  public long graceNanos() {
    return graceNanos;
  }

  @Override
  public void exit() {
    engine.schedule(engine.now(), (Event due) -> end(Termination.EXIT));
  }

  void end(Termination how) {
    if (machine.incarnation() == incarnation) {
      machine.endProcess(how);
    }
  }
}
