package dev.faultline.protocols.business;

import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Variants of the default workflow: open, charge, reserve, ship (the pivot) and close. */
public final class TestWorkflows {
  private TestWorkflows() {}

  /** Returns the default steps with a value for one optional setting of one step. */
  public static List<Step> with(String step, String setting, Object value) {
    return with(WorkflowDefinition.STEPS, step, setting, value);
  }

  public static List<Step> with(List<Step> steps, String name, String setting, Object value) {
    return steps.stream()
        .map(step ->
            step.name().equals(name)
                ? ConfigOverrides.with(step, setting, Optional.of(value))
                : step)
        .toList();
  }

  public static Plan plan(List<Step> steps) {
    return new Plan(steps, WorkflowDefinition.SERVICES);
  }

  public static Distribution millis(long millis) {
    return new Distribution.Constant(Duration.ofMillis(millis));
  }

  /** Deploys steps of the default services on five servers. */
  public static <C extends Record> Deployment<?> deploy(
      Protocol<C> protocol, List<Step> steps, long initialBalance) {
    C config =
        ConfigOverrides.with(
            ConfigOverrides.with(protocol.defaults(), "steps", steps),
            "initialBalance",
            initialBalance);
    return protocol.deploy(
        config, Stream.of("n1", "n2", "n3", "n4", "n5").map(NodeId::of).toList(), Optional.empty());
  }
}
