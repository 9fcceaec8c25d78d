package dev.faultline.maelstrom.workload.txn;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.IsolationChecker;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.ActiveKeys;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.NumberedArguments;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.service.Chooser;
import dev.faultline.service.DescribedService;
import dev.faultline.values.Share;
import dev.faultline.workload.OperationGenerator;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * What the two transactional workloads share.
 *
 * @param <T> the record of a transaction
 */
abstract class TxnWorkload<T extends Record & TxnWorkload.Steps>
    implements MaelstromWorkload, DescribedService, OperationGenerator.Provider {
  /** A transaction of either workload. */
  interface Steps {
    List<TxnStep> steps();
  }

  private final Class<T> type;
  private final Function<List<TxnStep>, T> constructor;
  private final String writeFunction;
  private final WorkloadOptions options;
  private final List<Kind> kinds;

  TxnWorkload(
      Class<T> type,
      Function<List<TxnStep>, T> constructor,
      String writeFunction,
      WorkloadOptions options) {
    this.type = type;
    this.constructor = constructor;
    this.writeFunction = writeFunction;
    this.options = options;
    this.kinds = List.of(Kind.writing("txn", type, new Share(1), this::drawSmall));
  }

  /** Returns the checker for the data type, with the assumptions that Maelstrom passes to Elle. */
  abstract IsolationChecker isolationChecker();

  /** Returns the schema of the value that a read returns. */
  abstract Schema readSchema();

  /** Returns the elements of a list or the value of a register, each as JSON text. */
  abstract List<String> valuesRead(JsonNode value);

  @Override
  public List<Kind> kinds() {
    return kinds;
  }

  @Override
  public Optional<Class<?>> resultType() {
    return Optional.of(ValuesRead.class);
  }

  @Override
  public List<String> optionNames() {
    return List.of("maxTxnLength", "maxWritesPerKey", "exhaustive", "jepsenCompatible");
  }

  @Override
  public Optional<Integer> defaultKeys() {
    return Optional.of(ActiveKeys.DEFAULT_COUNT);
  }

  @Override
  public OperationGenerator newGenerator(WorkloadSettings settings) {
    ActiveKeys keys = new ActiveKeys(settings.keys(), options.maxWritesPerKey());
    return (client, kind, choose) -> draw(keys, choose);
  }

  private T draw(ActiveKeys keys, Chooser choose) {
    long length = choose.number(options.maxTxnLength());
    List<TxnStep> steps = new ArrayList<>();
    while (steps.size() < length) {
      if (choose.number(2) == 1) {
        steps.add(TxnStep.read(keys.drawKey(choose)));
      } else {
        keys.drawWrite(choose)
            .ifPresent(
                write -> steps.add(TxnStep.write(writeFunction, write.key(), write.value())));
      }
    }
    return constructor.apply(steps);
  }

  /** Draws a read and a write on two keys, for the small scenarios that shrinking tries. */
  private T drawSmall(Chooser choose) {
    long value = NumberedArguments.value(choose);
    List<TxnStep> steps =
        List.of(
            TxnStep.read(choose.number(2)), TxnStep.write(writeFunction, choose.number(2), value));
    return constructor.apply(steps.subList(0, Math.min(steps.size(), options.maxTxnLength())));
  }

  @Override
  public ClientSession newSession() {
    return operation -> call(type.cast(operation).steps());
  }

  private Step call(List<TxnStep> steps) {
    ArrayNode txn = Json.array();
    for (TxnStep step : steps) {
      txn.addArray().add(step.function()).add(step.key()).add(step.value().orElse(null));
    }
    Schema completed = Schema.tuple(steps.stream().map(this::schema).toArray(Schema[]::new));
    return Step.call(
        Json.body("txn").set("txn", txn),
        ReplySchema.of("txn_ok").with("txn", completed),
        reply -> Step.ok(result(steps, reply.get("txn"))));
  }

  /** A reply repeats each step of the request, and changes only the value of a read. */
  private Schema schema(TxnStep step) {
    return Schema.tuple(
        unchanged('"' + step.function() + '"'),
        unchanged(Long.toString(step.key())),
        step.value().map(value -> unchanged(value.toString())).orElseGet(this::readSchema));
  }

  private static Schema unchanged(String json) {
    return (path, value) ->
        Schema.unless(Json.write(value).equals(json), path, json + ", as in the request");
  }

  private ValuesRead result(List<TxnStep> steps, JsonNode completed) {
    return new ValuesRead(
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i).isRead())
            .mapToObj(i -> valuesRead(completed.get(i).get(2)))
            .toList());
  }

  @Override
  public List<ConsistencyModel> guarantees() {
    return List.of(ConsistencyModel.STRICT_SERIALIZABLE);
  }

  @Override
  public List<HistoryChecker> checkers() {
    IsolationChecker checker = isolationChecker().withTransactions(this::transaction);
    if (options.jepsenCompatible()) {
      return List.of(checker.elleCompatible());
    }
    return List.of(options.exhaustive() ? checker.exhaustive() : checker);
  }

  /** The operations of an anomaly have the checker's own description, with what they read. */
  @Override
  public String describe(Record operation, Optional<Object> result) {
    return (result.isPresent() ? "committed " : "asked for ") + type.cast(operation).steps();
  }

  @Override
  public String guarantee() {
    return "Clients rely on transactions to be isolated from each other.";
  }

  private Transaction transaction(Operation operation) {
    List<MicroOp> steps = new ArrayList<>();
    int reads = 0;
    for (TxnStep step : type.cast(operation.operation()).steps()) {
      if (!step.isRead()) {
        steps.add(new MicroOp.Write(step.key(), step.value().orElseThrow().toString()));
      } else if (operation.outcome() instanceof Outcome.Ok<?>(ValuesRead result)) {
        steps.add(new MicroOp.Read(step.key(), result.reads().get(reads++)));
      } else {
        steps.add(new MicroOp.Read(step.key(), List.of()));
      }
    }
    return new Transaction(steps);
  }
}
