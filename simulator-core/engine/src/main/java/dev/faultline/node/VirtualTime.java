package dev.faultline.node;

import java.util.function.LongSupplier;

/** The simulator's own time, for models of a node's environment. Protocols must not read it. */
public final class VirtualTime {
  private VirtualTime() {}

  /** Returns a source of the nanoseconds since the start of the run, given a node's own context. */
  public static LongSupplier of(Context<?> context) {
    return NodeIncarnationContext.of(context).world().engine()::now;
  }
}
