package dev.faultline.protocols.counter;

/** A command from a client to a counter server. */
public sealed interface CounterCommand {
  String counter();

  /** Returns the value of the counter after this command. */
  default long after(long before) {
    return switch (this) {
      case Add add -> before + add.delta();
      case Load load -> before;
      case Store store -> store.value();
    };
  }

  record Add(String counter, long delta) implements CounterCommand {}

  record Load(String counter) implements CounterCommand {}

  /** Overwrites the value. Gossip-based counters do not support it. */
  record Store(String counter, long value) implements CounterCommand {}
}
