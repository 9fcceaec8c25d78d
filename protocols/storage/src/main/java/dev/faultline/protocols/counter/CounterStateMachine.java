package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterCommand.Load;
import dev.faultline.protocols.counter.CounterCommand.Store;
import dev.faultline.protocols.counter.CounterFact.CounterIs;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.StateMachine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counters as the state machine of a replicated log. */
final class CounterStateMachine implements StateMachine<CounterCommand, CounterValue> {
  private final Context<?> context;

  /** The counters in the order of their first change, which is the same on every server. */
  private final Map<String, Long> values = new LinkedHashMap<>();

  CounterStateMachine(Context<?> context) {
    this.context = context;
  }

  @Override
  public boolean isRead(CounterCommand command) {
    return command instanceof Load;
  }

  @Override
  public CounterValue execute(CounterCommand command) {
    long value = command.after(values.getOrDefault(command.counter(), 0L));
    if (!isRead(command)) {
      values.put(command.counter(), value);
      context.report(new CounterIs(command.counter(), value));
    }
    return new CounterValue(value);
  }

  @Override
  public List<Item> snapshot() {
    return values.entrySet().stream()
        .<Item>map(each -> new Item.Piece(new Store(each.getKey(), each.getValue())))
        .toList();
  }

  @Override
  public void restore(List<Item> snapshot) {
    values.clear();
    for (Item item : snapshot) {
      if (item instanceof Item.Piece(Store saved)) {
        execute(saved);
      }
    }
  }
}
