package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An unreplicated server that stores all counters, with a lock for each. */
final class SingleCounterServer extends DurableCounterServer {
  private final CounterRules rules;

  private final Map<String, Long> values = new LinkedHashMap<>();

  /** The locked counters, each with its waiting requests; never iterated. */
  private final Map<String, Deque<CounterRequest>> locks = new HashMap<>();

  SingleCounterServer(Context<CounterMessage> context, CounterRules rules, int compactEvery) {
    super(context, compactEvery);
    this.rules = rules;
  }

  @Override
  long valueOf(String counter) {
    return values.getOrDefault(counter, 0L);
  }

  @Override
  void onNewRequest(CounterRequest request) {
    String counter = request.command().counter();
    boolean locked = locks.containsKey(counter);
    Deque<CounterRequest> waiting = locks.computeIfAbsent(counter, free -> new ArrayDeque<>());
    if (rules.mustWait(locked)) {
      waiting.add(request);
    } else {
      change(request, () -> serveNextWaiter(counter, waiting));
    }
  }

  private void serveNextWaiter(String counter, Deque<CounterRequest> waiting) {
    CounterRequest next = waiting.poll();
    if (next == null) {
      locks.remove(counter);
    } else {
      change(next, () -> serveNextWaiter(counter, waiting));
    }
  }

  @Override
  void update(CounterCommand command, long value) {
    values.put(command.counter(), value);
  }

  @Override
  Set<String> counters() {
    return values.keySet();
  }

  @Override
  List<CounterCommand> commandsFor(String counter) {
    return List.of(new CounterCommand.Store(counter, valueOf(counter)));
  }

  private record View(int counters, int locked) {}

  @Override
  public Record view() {
    return new View(values.size(), locks.size());
  }
}
