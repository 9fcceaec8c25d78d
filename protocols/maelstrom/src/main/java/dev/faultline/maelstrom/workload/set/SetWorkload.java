package dev.faultline.maelstrom.workload.set;

import dev.faultline.check.Validation;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.NumberedArguments;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.set.SetOperation.Insertion;
import dev.faultline.maelstrom.workload.set.SetOperation.Read;
import dev.faultline.service.DescribedService;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.FinalOperations;
import dev.faultline.workload.OperationGenerator;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** A workload in which clients add the integers from 0 to a set, and read all of it. */
abstract class SetWorkload
    implements MaelstromWorkload, DescribedService, OperationGenerator.Provider {
  private static final Share HALF = new Share(0.5);

  /** What the workload calls an element. */
  private final String noun;

  private final LongFunction<Record> insertion;
  private final List<Kind> kinds;

  <I extends Record & Insertion> SetWorkload(
      String noun, String kind, Class<I> type, LongFunction<I> insertion) {
    this.noun = noun;
    this.insertion = insertion::apply;
    this.kinds =
        List.of(
            Kind.writing(
                kind, type, HALF, choose -> insertion.apply(NumberedArguments.value(choose))),
            Kind.reading("read", Read.class, HALF, choose -> new Read()));
  }

  @Override
  public List<Kind> kinds() {
    return kinds;
  }

  /** Numbers the elements across all clients. The kinds draw only those of shrunk scenarios. */
  @Override
  public OperationGenerator newGenerator(WorkloadSettings settings) {
    return (client, kind, choose) ->
        kind.readsOnly() ? new Read() : insertion.apply(choose.countUse(kind.name()));
  }

  /** Returns a read whose reply has the elements in this field. */
  static Step read(String field) {
    return Step.call(
        Json.body("read"),
        ReplySchema.of("read_ok").with(field, Schema.listOf(Schema.ANY)),
        reply -> Step.okFrom(node -> Elements.of(node, reply.get(field))));
  }

  /** Returns none: a smaller element could be that of another operation. */
  @Override
  public List<Record> simpler(Record operation) {
    return List.of();
  }

  @Override
  public Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
    return Optional.of(client -> FinalOperations.once(new Read()));
  }

  @Override
  public List<Validation> checks() {
    // An element that comes back in another form violates both, and the first tells the cause.
    return List.of(
        new NoCreationCheck(name() + "/no-creation", noun),
        new NoLossCheck(name() + "/no-loss", noun));
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new SetCollector(durationNanos));
  }

  @Override
  public String describe(Record operation, Optional<Object> result) {
    return switch ((SetOperation) operation) {
      case SetOperation.Add add -> describe("add", "added", add, result);
      case SetOperation.Broadcast broadcast ->
          describe("broadcast", "broadcast", broadcast, result);
      case Read read ->
          result
              .map(Elements.class::cast)
              .map(elements -> "read " + elements.excerpt() + " from " + elements.node())
              .orElse("asked to read");
    };
  }

  private static String describe(
      String verb, String past, Insertion insertion, Optional<Object> result) {
    return result
        .map(
            reply -> past + " " + insertion.element() + " through " + ((Acknowledged) reply).node())
        .orElse("asked to " + verb + " " + insertion.element());
  }

  @Override
  public String guarantee() {
    return "Clients rely on every node to have each acknowledged "
        + noun
        + " eventually, and none that no client sent.";
  }
}
