package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceResultType;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a history from the {@code history.jsonl} of a run, which has a line per operation. */
final class RunHistoryBuilder implements HistoryBuilder {
  private final OperationsWithLineNumbers operations = new OperationsWithLineNumbers(true);
  private final Map<String, NodeId> clients = new HashMap<>();
  private final Map<Long, Operation> latest = new HashMap<>();
  private final HistoryReaderOptions options;
  private final Service service;
  private final List<String> kinds;
  private final HistorySpecification specification;
  private final Class<?> resultType;

  RunHistoryBuilder(ModelNameResolver model, HistoryReaderOptions options) {
    options.refuse(
        "the history of a run",
        HistoryReaderOptions.INITIAL,
        HistoryReaderOptions.ASSUME,
        HistoryReaderOptions.INDEPENDENT,
        HistoryReaderOptions.COMPLETIONS_ONLY,
        HistoryReaderOptions.JEPSEN_COMPATIBLE);
    ParsedValueHelpers.require(
        !options.has(HistoryReaderOptions.ORDER) || options.order == EventOrder.TIME,
        "--order: the history of a run has a line for each operation, so only its times give an order");
    options.refuseThoseOfBank("the history of a run");
    service =
        model
            .service()
            .get()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "for the history of a simulated run, the model must be the run's service, such as 'kv'; got "
                        + model.name()));
    kinds = service.kinds().stream().map(Service.Kind::name).toList();
    this.options = options;
    boolean custom = !service.getClass().getName().startsWith("dev.faultline.");
    specification =
        HistorySpecification.of(service.model(), service.checkers(), custom)
            .configure(options, model.name());
    resultType =
        ServiceResultType.of(service)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the service "
                        + service.name()
                        + " must implement resultType() for its results to be read"));
  }

  @Override
  public void accept(@Nullable Object entry, long line) {
    HistoryBuilder.atLine(
        line,
        () -> {
          Operation operation =
              operation(ParsedValueHelpers.map(entry, "an operation as a JSON object"));
          operations.add(operation, line, line);
          requireSequential(operation);
        });
  }

  private Operation operation(Map<?, ?> fields) {
    String kind = string(fields, "operation");
    if (!kinds.contains(kind)) {
      throw ParsedValueHelpers.unknown("operation of " + service.name(), kind, kinds);
    }
    long invoked = atLeast(0, fields, "invokedNanos");
    return new Operation(
        atLeast(0, fields, "id"),
        clients.computeIfAbsent(string(fields, "client"), NodeId::parse),
        ParsedValueHelpers.integer(ParsedValueHelpers.field(fields, "process"), "process"),
        RecordDecoder.request(service.kind(kind).type(), fields),
        outcome(fields),
        fields.containsKey("intendedNanos") ? atLeast(0, fields, "intendedNanos") : invoked,
        invoked,
        atLeast(invoked, fields, "completedNanos"));
  }

  private Outcome<?> outcome(Map<?, ?> fields) {
    String outcome = string(fields, "outcome");
    return switch (outcome) {
      case "ok" ->
          new Outcome.Ok<>(
              RecordDecoder.result(
                  resultType, ParsedValueHelpers.field(fields, "result"), fields.get("answer")));
      case "failed" ->
          fields.get("why") instanceof String why
              ? new Outcome.Failed<>(why)
              : JepsenOperationDecoder.FAILED;
      case "unknown" -> JepsenOperationDecoder.UNKNOWN;
      default ->
          throw ParsedValueHelpers.unknown("outcome", outcome, List.of("ok", "failed", "unknown"));
    };
  }

  /** Failed operations are exempt, because they may expire in the queue of a busy client. */
  private void requireSequential(Operation operation) {
    if (operation.outcome() instanceof Outcome.Failed<?>) {
      return;
    }
    Operation last = latest.put(operation.process(), operation);
    if (last != null && operation.invoked() < last.completed()) {
      throw new IllegalArgumentException(
          "process "
              + operation.process()
              + " has two open operations; expected this one to start after the one on line "
              + operations.invocationLine(last.id()));
    }
  }

  private static String string(Map<?, ?> fields, String name) {
    return ParsedValueHelpers.string(ParsedValueHelpers.field(fields, name), name);
  }

  private static long atLeast(long least, Map<?, ?> fields, String name) {
    long value = ParsedValueHelpers.integer(ParsedValueHelpers.field(fields, name), name);
    if (value < least) {
      throw ParsedValueHelpers.expected("at least " + least + " as " + name, value);
    }
    return value;
  }

  @Override
  public RecordedHistory build(String source) {
    return new RecordedHistory(
        source,
        options,
        operations,
        List.of(),
        specification,
        /* perKey= */ false,
        NilRegisterReads.NONE,
        List.of());
  }
}
