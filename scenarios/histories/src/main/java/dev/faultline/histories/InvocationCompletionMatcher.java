package dev.faultline.histories;

import dev.faultline.histories.syntax.MalformedLineException;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Pairs invocations with completions, and decodes them into operations. */
final class InvocationCompletionMatcher {
  /** An operation whose times are still positions; an open one has no completion line. */
  private static final class Call {
    final long process;
    final String function;
    final @Nullable Object key;
    final Record request;
    final int invoked;
    final long line;
    Outcome<?> outcome = JepsenOperationDecoder.UNKNOWN;
    int completed;
    long completionLine;
    boolean crashed;

    Call(Event invocation, Record request, int invoked, long line) {
      process = invocation.process();
      function = invocation.function();
      key = invocation.fields().get("key");
      this.request = request;
      this.invoked = invoked;
      this.line = line;
    }

    boolean isOpen() {
      return completionLine == 0;
    }
  }

  private final List<Call> calls = new ArrayList<>();
  private final Map<Long, Call> latest = new HashMap<>();
  private final HistoryParseWarnings warnings;
  private final OrderingField time = new OrderingField("time");
  private final OrderingField index = new OrderingField("index");
  private int events;

  InvocationCompletionMatcher(HistoryParseWarnings warnings) {
    this.warnings = warnings;
  }

  void add(Event event, long line, JepsenOperationDecoder decoder) {
    Call last = latest.get(event.process());
    if (event.type() == Event.Type.INVOKE) {
      requireIdle(last, line);
      Call call = new Call(event, decoder.request(event), position(event, line), line);
      calls.add(call);
      latest.put(call.process, call);
    } else if (last != null && last.isOpen()) {
      complete(last, event, line, decoder);
    } else {
      throw new IllegalArgumentException(
          "expected an invocation by process "
              + event.process()
              + " before this completion"
              + (calls.isEmpty()
                  ? "; if the history has no invocations, use --completions-only"
                  : ""));
    }
  }

  private int position(Event event, long line) {
    time.add(event, line);
    index.add(event, line);
    return events++;
  }

  private void requireIdle(@Nullable Call last, long line) {
    if (last != null && last.isOpen()) {
      throw new IllegalArgumentException(
          "process "
              + last.process
              + " has two open operations; expected the completion of the one on line "
              + last.line);
    }
    if (last != null && last.crashed) {
      warnings.add(
          line,
          "a process continues after an operation that ended with 'info' (unknown outcome); that operation may take effect after its later ones");
    }
  }

  private void complete(Call call, Event event, long line, JepsenOperationDecoder decoder) {
    if (!event.function().equals(call.function)) {
      throw ParsedValueHelpers.expected(
          "the function "
              + ParsedValueHelpers.show(call.function)
              + " of the invocation on line "
              + call.line,
          event.function());
    }
    Object key = event.fields().get("key");
    if (key != null && call.key != null && !key.equals(call.key)) {
      throw ParsedValueHelpers.expected(
          "the key "
              + ParsedValueHelpers.show(call.key)
              + " of the invocation on line "
              + call.line,
          key);
    }
    call.outcome =
        switch (event.type()) {
          case OK -> decoder.ok(call.request, event);
          case FAIL -> decoder.fail(call.request, event);
          case INFO, INVOKE -> JepsenOperationDecoder.UNKNOWN;
        };
    call.crashed = event.type() == Event.Type.INFO;
    call.completed = position(event, line);
    call.completionLine = line;
  }

  /** Warns of operations that are still open, as in a truncated file or after a thread has died. */
  Optional<String> openOperations() {
    List<Call> open = calls.stream().filter(Call::isOpen).toList();
    String count =
        open.size() == 1 ? "this operation" : "this operation and " + (open.size() - 1) + " more";
    return open.stream()
        .findFirst()
        .map(first ->
            "line " + first.line + ": " + count + " never completed; the history may be truncated");
  }

  /** Returns the operations so far; those that are open have an unknown outcome. */
  OperationsWithLineNumbers operations(EventOrder order) {
    return switch (order) {
      case LINES ->
          time.isIntegral() && time.contradiction().isEmpty() && time.tie().isEmpty()
              ? operations(calls, time.values(), true)
              : operations(calls, LongStream.range(0, events).toArray(), false);
      case TIME -> operationsBy(time);
      case INDEX -> operationsBy(index);
    };
  }

  /** Warns of the fields that the order of the file overrides. */
  void warnOfIgnoredFields() {
    for (OrderingField field : List.of(time, index)) {
      // Equal times leave the order to the lines, and then cannot be used for ages.
      OptionalLong line =
          field.contradiction().isEmpty() && field == time && time.isIntegral()
              ? time.tie()
              : field.contradiction();
      line.ifPresent(first ->
          warnings.add(
              first,
              "the field '"
                  + field.name()
                  + "' does not follow the order of the file; --order says which counts"));
    }
  }

  /** Returns the orders that contradict that of the file. */
  List<ConflictingOrder> conflicts() {
    return Stream.of(time, index)
        .filter(field -> field.contradiction().isPresent())
        .map(field ->
            new ConflictingOrder(
                field.name(), field.contradiction().getAsLong(), validOperationsBy(field)))
        .toList();
  }

  private Optional<List<Operation>> validOperationsBy(OrderingField field) {
    try {
      return Optional.of(operationsBy(field).list());
    } catch (MalformedLineException noOrder) {
      return Optional.empty();
    }
  }

  private OperationsWithLineNumbers operationsBy(OrderingField field) {
    String expected = "expected, for --order " + field.name() + ", ";
    field
        .missing()
        .ifPresent(line -> {
          throw new MalformedLineException(
              line, expected + "a field '" + field.name() + "' of at least 0 in every event");
        });
    long[] times = field.values();
    List<Call> sorted =
        calls.stream().sorted(Comparator.comparingLong(call -> times[call.invoked])).toList();
    Map<Long, Call> previous = new HashMap<>();
    for (Call call : sorted) {
      if (!call.isOpen() && times[call.completed] < times[call.invoked]) {
        throw new MalformedLineException(
            call.completionLine,
            expected + "a completion after its invocation on line " + call.line);
      }
      Call last = previous.put(call.process, call);
      if (last != null && (last.isOpen() || times[call.invoked] < times[last.completed])) {
        throw new MalformedLineException(
            call.line,
            expected
                + "an invocation after the end of the operation of the same process on line "
                + last.line);
      }
    }
    return operations(sorted, times, field == time && time.isIntegral());
  }

  private static OperationsWithLineNumbers operations(
      List<Call> byInvocation, long[] times, boolean areReal) {
    OperationsWithLineNumbers operations = new OperationsWithLineNumbers(areReal);
    long end = LongStream.of(times).max().orElse(0) + (areReal ? 0 : 1);
    Map<Long, NodeId> clients = new HashMap<>();
    long id = 0;
    for (Call call : byInvocation) {
      NodeId client = clients.computeIfAbsent(call.process, process -> NodeId.of("p" + process));
      long invoked = times[call.invoked];
      long completed = call.isOpen() ? end : times[call.completed];
      operations.add(
          new Operation(
              id++, client, call.process, call.request, call.outcome, invoked, invoked, completed),
          call.line,
          Math.max(call.line, call.completionLine));
    }
    return operations;
  }
}
