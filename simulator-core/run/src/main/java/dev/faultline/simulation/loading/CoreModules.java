package dev.faultline.simulation.loading;

import dev.faultline.check.Invariant;
import dev.faultline.node.Node;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.stream.Stream;

/** Identifies the jars or class folders of the simulator, for class paths and code digests. */
public final class CoreModules {
  private static final List<Class<?>> ONE_CLASS_OF_EACH =
      List.of(Node.class, Invariant.class, Simulation.class);

  private CoreModules() {}

  /** Returns one class from each module of the core, followed by the given classes. */
  public static Stream<Class<?>> and(Class<?>... others) {
    return Stream.concat(ONE_CLASS_OF_EACH.stream(), Stream.of(others));
  }
}
