package dev.faultline.maelstrom.workload.counter;

import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Read;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Update;
import dev.faultline.service.DescribedService;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalOperations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A workload in which clients add numbers to a counter, and read it. */
abstract class CounterWorkload implements MaelstromWorkload, DescribedService {
  @Override
  public ClientSession newSession() {
    return operation -> operation instanceof Update update ? add(update) : read();
  }

  /** Maelstrom's client of these workloads takes no error as definite. */
  private static Step add(Update update) {
    return Step.call(
            Json.body("add").put("delta", update.delta()),
            ReplySchema.of("add_ok"),
            reply -> Step.okFrom(Acknowledged::new))
        .withIndefiniteErrors();
  }

  private static Step read() {

    return Step.call(
        Json.body("read"),
        ReplySchema.of("read_ok").with("value", Schema.LONG),
        reply -> Step.okFrom(node -> new Count(node, reply.get("value").longValue())));
  }

  @Override
  public Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
    return Optional.of(client -> FinalOperations.once(new Read()));
  }

  @Override
  public List<Validation> checks() {
    return List.of(new FinalSumCheck(name() + "/final-sum"));
  }

  @Override
  public String describe(Record operation, Optional<Object> result) {
    return operation instanceof Update update
        ? result
            .map(reply -> "added " + update.delta() + " through " + ((Acknowledged) reply).node())
            .orElse("asked to add " + update.delta())
        : result
            .map(Count.class::cast)
            .map(count -> "read " + count.value() + " from " + count.node())
            .orElse("asked to read");
  }

  @Override
  public String guarantee() {
    return "Clients rely on every node to count each acknowledged add eventually, and exactly once.";
  }
}
