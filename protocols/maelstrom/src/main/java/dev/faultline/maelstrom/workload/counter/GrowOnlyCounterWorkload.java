package dev.faultline.maelstrom.workload.counter;

import dev.faultline.maelstrom.workload.counter.CounterOperation.Increment;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Read;
import dev.faultline.values.Share;
import java.util.List;

/** The workload {@code g-counter}. */
public final class GrowOnlyCounterWorkload extends CounterWorkload {
  /**
   * Maelstrom drops the negative half of the adds of pn-counter, which leaves one for two reads.
   */
  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "add",
              Increment.class,
              new Share(1.0 / 3),
              choose -> new Increment(choose.number(5) - 1)),
          Kind.reading("read", Read.class, new Share(2.0 / 3), choose -> new Read()));

  @Override
  public String name() {
    return "g-counter";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of an eventually consistent counter that only grows.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }
}
