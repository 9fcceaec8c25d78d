package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** The one server that has all counters, with a lock for each. */
final class SingleServer extends OwnDiskServer {
  private final CounterRules rules;

  /** Looked up only, both. */
  private final Map<String, Long> values = new HashMap<>();

  /** The counters that are locked, each with who waits for it. */
  private final Map<String, Deque<CounterRequest>> locks = new HashMap<>();

  SingleServer(Context<CounterMessage> context, CounterRules rules) {
    super(context);
    this.rules = rules;
  }

  @Override
  long valueOf(String counter) {
    return values.getOrDefault(counter, 0L);
  }

  @Override
  void admit(CounterRequest request) {
    String counter = request.command().counter();
    boolean locked = locks.containsKey(counter);
    Deque<CounterRequest> waiting = locks.computeIfAbsent(counter, free -> new ArrayDeque<>());
    if (rules.mustWait(locked)) {
      waiting.add(request);
    } else {
      change(request, () -> handOn(counter, waiting));
    }
  }

  private void handOn(String counter, Deque<CounterRequest> waiting) {
    CounterRequest next = waiting.poll();
    if (next == null) {
      locks.remove(counter);
    } else {
      change(next, () -> handOn(counter, waiting));
    }
  }

  @Override
  void apply(Change change) {
    values.put(change.request().command().counter(), change.value());
  }

  private record View(int counters, int locked) {}

  @Override
  public Record view() {
    return new View(values.size(), locks.size());
  }
}
