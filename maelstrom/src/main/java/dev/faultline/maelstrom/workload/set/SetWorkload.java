package dev.faultline.maelstrom.workload.set;

import dev.faultline.check.Validation;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.set.SetOperation.Insertion;
import dev.faultline.maelstrom.workload.set.SetOperation.Read;
import dev.faultline.service.DescribedService;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.FinalOperations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** A workload in which clients add the integers from 0 to a set, and read all of it. */
abstract class SetWorkload implements MaelstromWorkload, DescribedService {
  private static final Share HALF = new Share(0.5);

  /** What the workload calls an element. */
  private final String noun;

  SetWorkload(String noun) {
    this.noun = noun;
  }

  static <I extends Record & Insertion> List<Kind> kindsWith(
      String name, Class<I> type, LongFunction<I> insertion) {
    return List.of(
        Kind.writing(name, type, HALF, choose -> insertion.apply(choose.countUse(name))),
        Kind.reading("read", Read.class, HALF, choose -> new Read()));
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
    return List.of(new SetCollector(noun, durationNanos));
  }

  @Override
  public String describe(Record operation, Optional<Object> result) {
    return switch ((SetOperation) operation) {
      case SetOperation.Add add ->
          (result.isPresent() ? "added " : "asked to add ") + add.element();
      case SetOperation.Broadcast broadcast ->
          (result.isPresent() ? "broadcast " : "asked to broadcast ") + broadcast.message();
      case Read read ->
          result.map(elements -> "read " + ((Elements) elements).excerpt()).orElse("asked to read");
    };
  }

  @Override
  public String guarantee() {
    return "Clients rely on every node to have each acknowledged "
        + noun
        + " eventually, and none that no client sent.";
  }
}
