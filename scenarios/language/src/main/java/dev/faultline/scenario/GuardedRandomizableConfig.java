package dev.faultline.scenario;

import static dev.faultline.scenario.ConfigContracts.call;
import static dev.faultline.scenario.ConfigContracts.callForList;
import static dev.faultline.scenario.ConfigContracts.violation;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls a {@link RandomizableConfig} through {@link ConfigContracts}. */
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

  @Override
  public Record draw(List<NodeId> servers, SeededRandom random) {
    Record drawn = call(config, "draw", () -> config.draw(servers, random));
    if (!config.getClass().isInstance(drawn)) {
      throw violation(
          config, "draw", "must return its own class, got " + drawn.getClass().getName());
    }
    return drawn;
  }

  @Override
  public Duration timeScale() {
    return call(config, "timeScale", config::timeScale);
  }

  @Override
  public Duration maxServiceTime() {
    Duration time = call(config, "maxServiceTime", config::maxServiceTime);
    if (time.isNegative()) {
      throw violation(config, "maxServiceTime", "must not return a negative time");
    }
    return time;
  }

  @Override
  public List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
    List<NodeId> drawn =
        callForList(config, "drawServers", () -> config.drawServers(servers, random));
    if (!drawn.containsAll(servers)) {
      throw violation(config, "drawServers", "must return all the given servers");
    }
    return drawn;
  }

  @Override
  public List<Effect> drawLongFaults(List<NodeId> servers, SeededRandom random) {
    return callForList(config, "drawLongFaults", () -> config.drawLongFaults(servers, random));
  }

  @Override
  public List<String> regions() {
    return callForList(config, "regions", config::regions).stream().distinct().toList();
  }

  @Override
  public List<Integer> keyCounts() {
    return callForList(config, "keyCounts", config::keyCounts);
  }

  @Override
  public double runLengthShare() {
    return call(config, "runLengthShare", config::runLengthShare);
  }

  @Override
  public boolean hasLongOperations() {
    return call(config, "hasLongOperations", config::hasLongOperations);
  }
}
