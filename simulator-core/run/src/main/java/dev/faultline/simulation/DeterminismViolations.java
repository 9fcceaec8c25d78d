package dev.faultline.simulation;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.node.World;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reports each nondeterministic action of a handler once, as a violation at the event where it
 * happened. The program cannot hide it by catching the resulting exception.
 */
final class DeterminismViolations implements ThreadConfinementGuard.Listener {
  private final World world;
  private final InvariantRunner invariantRunner;
  private final Set<String> reported = new HashSet<>();

  DeterminismViolations(World world, InvariantRunner invariantRunner) {
    this.world = world;
    this.invariantRunner = invariantRunner;
  }

  @Override
  public @Nullable NodeId acting() {
    return world.acting();
  }

  @Override
  public RandomGenerator chanceAside() {
    return world.chanceAside();
  }

  @Override
  public void sees(String action, String remedy, Throwable place) {
    if (reported.add(action)) {
      invariantRunner.add(
          Violation.ofDeterminism(
              world.acting() + " " + action,
              remedy,
              place,
              world.engine().now(),
              world.recorder().current()));
    }
  }
}
