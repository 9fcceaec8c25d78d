package dev.faultline.maelstrom.workload.counter;

import dev.faultline.maelstrom.workload.counter.CounterOperation.Add;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Read;
import dev.faultline.values.Share;
import java.util.List;

/** The workload {@code pn-counter}, whose deltas are from -5 to 4. */
public final class PositiveNegativeCounterWorkload extends CounterWorkload {
  private static final List<Kind> KINDS =
      List.of(
          Kind.writing("add", Add.class, new Share(0.5), choose -> new Add(choose.number(10) - 6)),
          Kind.reading("read", Read.class, new Share(0.5), choose -> new Read()));

  @Override
  public String name() {
    return "pn-counter";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of an eventually consistent counter with increments and decrements.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }
}
