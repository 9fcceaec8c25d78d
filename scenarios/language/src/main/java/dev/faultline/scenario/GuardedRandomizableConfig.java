package dev.faultline.scenario;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a configuration that may violate the contract of {@link RandomizableConfig}. There is no
 * run yet that could report it, so a method that throws or returns null causes a {@link
 * ScenarioException} that names the method.
 */
public final class GuardedRandomizableConfig implements RandomizableConfig {
  private final RandomizableConfig config;

  private GuardedRandomizableConfig(RandomizableConfig config) {
    this.config = config;
  }

  /** Returns a configuration under this guard; empty if it does not draw its own settings. */
  public static Optional<RandomizableConfig> of(Record config) {
    return config instanceof RandomizableConfig own
        ? Optional.of(new GuardedRandomizableConfig(own))
        : Optional.empty();
  }

  /** Returns the error for a method of a configuration that violated its contract. */
  public static ScenarioException violation(Object config, String method, String problem) {
    return new ScenarioException(config.getClass().getName() + "." + method + "() " + problem);
  }

  @Override
  public Record draw(List<NodeId> servers, SeededRandom random) {
    Record drawn = call("draw", () -> config.draw(servers, random));
    if (!config.getClass().isInstance(drawn)) {
      throw violation(
          config, "draw", "must return its own class, got " + drawn.getClass().getName());
    }
    return drawn;
  }

  @Override
  public Duration timeScale() {
    return call("timeScale", config::timeScale);
  }

  @Override
  public Duration maxServiceTime() {
    return call("maxServiceTime", config::maxServiceTime);
  }

  @Override
  public List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
    return call("drawServers", () -> config.drawServers(servers, random));
  }

  @Override
  public List<Effect> drawLongFaults(List<NodeId> servers, SeededRandom random) {
    return call("drawLongFaults", () -> config.drawLongFaults(servers, random));
  }

  @Override
  public List<String> regions() {
    return call("regions", config::regions);
  }

  @Override
  public List<Integer> keyCounts() {
    return call("keyCounts", config::keyCounts);
  }

  @Override
  public double runLengthShare() {
    return call("runLengthShare", config::runLengthShare);
  }

  @Override
  public boolean hasLongOperations() {
    return call("hasLongOperations", config::hasLongOperations);
  }

  private <T> T call(String method, Supplier<? extends @Nullable T> invocation) {
    T result;
    try {
      result = invocation.get();
    } catch (RuntimeException thrown) {
      ScenarioException error = violation(config, method, "threw " + thrown);
      error.initCause(thrown);
      throw error;
    }
    if (result == null) {
      throw violation(config, method, "returned null");
    }
    return result;
  }
}
