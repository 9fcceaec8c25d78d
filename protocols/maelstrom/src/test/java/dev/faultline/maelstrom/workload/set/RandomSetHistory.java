package dev.faultline.maelstrom.workload.set;

import dev.faultline.check.Ending;
import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.set.SetOperation.Add;
import dev.faultline.maelstrom.workload.set.SetOperation.Read;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import tools.jackson.databind.node.ArrayNode;

/** A history with concurrent, failed, indeterminate and repeated adds, and unreliable reads. */
final class RandomSetHistory {
  /** An invocation or a completion; {@code values} are those that a read returned. */
  record Event(int operation, boolean isInvocation, long time, List<Long> values) {}

  private static final NodeId NODE = NodeId.of("n0");

  final List<Event> events = new ArrayList<>();
  final Ending ending;

  private final SplittableRandom random;
  private final History history = new History();
  private final List<Integer> open = new ArrayList<>();
  private final double missRate;
  private long now;
  private long elements;

  RandomSetHistory(long seed) {
    random = new SplittableRandom(seed);
    missRate = random.nextDouble(0.4);
    for (int step = random.nextInt(120); step > 0; step--) {
      if (open.size() > random.nextInt(5)) {
        complete(missRate);
      } else {
        invoke(random.nextBoolean() ? new Read() : new Add(nextElement()));
      }
    }
    while (!open.isEmpty()) {
      complete(missRate);
    }
    long duration = now;
    for (int reads = random.nextInt(4); reads > 0; reads--) {
      invoke(new Read());
    }
    while (!open.isEmpty()) {
      complete(missRate / 10);
    }
    ending = new Ending(history.operations(), duration, now, 0, 0);
  }

  private long nextElement() {
    return elements > 0 && random.nextInt(10) == 0 ? random.nextLong(elements) : elements++;
  }

  /** Some steps are below a millisecond, to which latencies are truncated. */
  private void advance() {
    now += 1 + random.nextLong(random.nextBoolean() ? 1_000_000 : 20_000_000);
  }

  private void invoke(Record operation) {
    advance();
    int id = history.start(NodeId.of("c1"), history.size(), operation, now, now);
    open.add(id);
    events.add(new Event(id, true, now, List.of()));
  }

  private void complete(double misses) {
    advance();
    int id = open.remove(random.nextInt(open.size()));
    Operation operation = history.operations().get(id);
    List<Long> values =
        LongStream.range(0, elements)
            .filter(each -> random.nextDouble() >= misses)
            .boxed()
            .toList();
    ArrayNode array = Json.array();
    values.reversed().forEach(array::add);
    Outcome<Object> outcome =
        switch (random.nextInt(10)) {
          case 0 -> new Outcome.Failed<>("abort");
          case 1 -> new Outcome.Unknown<>();
          default ->
              new Outcome.Ok<>(
                  operation.operation() instanceof Read
                      ? Elements.of(NODE, array)
                      : new Acknowledged(NODE));
        };
    history.end(id, outcome, now);
    events.add(new Event(id, false, now, values));
  }
}
