package dev.faultline.explore.model;

import dev.faultline.node.ProcessHaltException;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.node.UnsupportedContextException;
import dev.faultline.random.KeyedRandom;
import dev.faultline.values.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Refuses a protocol whose handlers use a thread, a real clock or other nondeterminism. */
final class HandlerGuard implements ThreadConfinementGuard.Listener {
  private final ThreadConfinementGuard guard;
  private final CallWatcher watcher;
  private @Nullable NodeId acting;
  private @Nullable String refusal;

  HandlerGuard(ThreadConfinementGuard guard, CallWatcher watcher) {
    this.watcher = watcher;
    this.guard = guard;
    guard.setListener(this);
  }

  /** Runs a handler, and returns whether it ended without an exception. */
  boolean run(NodeId node, Runnable handler) {
    acting = node;
    boolean hasReturned = watcher.during(() -> guard.during(() -> attempt(handler)));
    acting = null;
    if (refusal != null) {
      throw new NotExplorableException(refusal);
    }
    return hasReturned;
  }

  private boolean attempt(Runnable handler) {
    try {
      handler.run();
      return true;
    } catch (UnsupportedContextException | ProcessHaltException e) {
      refusal =
          acting
              + " needs a part of the simulator that explore lacks, such as workers, connections or containers";
      return false;
    } catch (OutOfMemoryError full) {
      throw full;
    } catch (Throwable thrown) { // The engine reports it when it runs the counterexample.
      return false;
    }
  }

  @Override
  public @Nullable NodeId acting() {
    return acting;
  }

  @Override
  public RandomGenerator chanceAside() {
    refusal = acting + " uses a library's own random generator, which explore cannot control";
    return new KeyedRandom(0);
  }

  @Override
  public void sees(String action, String remedy, Throwable place) {
    refusal = acting + " " + action + ", which explore cannot control";
  }
}
