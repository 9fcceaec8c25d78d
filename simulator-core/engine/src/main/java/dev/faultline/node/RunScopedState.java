package dev.faultline.node;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state of a run that belongs to no node and that no fault affects, such as what an
 * orchestrator knows. It is for simulating the nodes' environment: protocols share only messages.
 */
public final class RunScopedState {
  private RunScopedState() {}

  /** Returns the run's only instance of a type, which the first caller creates. */
  public static <T> T of(Context<?> context, Class<T> type, Supplier<T> create) {
    return type.cast(world(context).scoped().computeIfAbsent(type, first -> create.get()));
  }

  /** Returns the instance of a type, if a node has created one. */
  public static <T> Optional<T> find(World world, Class<T> type) {
    return Optional.ofNullable(world.scoped().get(type)).map(type::cast);
  }

  /** Returns the time since the start of the run, which no node's clock shows. */
  public static long virtualNanos(Context<?> context) {
    return world(context).engine().now();
  }

  /**
   * Makes the run's fingerprint cover something that no trace shows, such as a program's output.
   */
  public static void addToFingerprint(Context<?> context, Record record) {
    world(context).recorder().add(virtualNanos(context), record);
  }

  /** Ends the run as undecided after this event, because it has exceeded the described limit. */
  public static void exceedLimit(Context<?> context, String description) {
    world(context).recorder().exceed(description);
  }

  private static World world(Context<?> context) {
    return context instanceof EmbeddedProtocolContext<?, ?> embedded
        ? world(embedded.outer())
        : NodeIncarnationContext.of(context).world();
  }

  /** Returns the resource outside the simulation that the system has opened for this run. */
  public static ExternalResourceOwner resource(Context<?> context) {
    return of(
        context,
        ExternalResourceOwner.class,
        () -> {
          throw new IllegalStateException("the system has opened no resource");
        });
  }
}
