package dev.faultline.protocols.counter;

/** What servers are asked. */
public sealed interface CounterCommand {
  String counter();

  /** The value of the counter afterwards. */
  default long after(long before) {
    return switch (this) {
      case Add add -> before + add.delta();
      case Load load -> before;
      case Store store -> store.value();
    };
  }

  record Add(String counter, long delta) implements CounterCommand {}

  record Load(String counter) implements CounterCommand {}

  /** Any store of numbers can do this, but for those that gossip. */
  record Store(String counter, long value) implements CounterCommand {}
}
