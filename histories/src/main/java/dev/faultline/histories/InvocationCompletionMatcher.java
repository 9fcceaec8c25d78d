package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private final EventTimestampAssigner clock;

  InvocationCompletionMatcher(HistoryParseWarnings warnings) {
    this.warnings = warnings;
    clock = new EventTimestampAssigner(warnings);
  }

  void add(Event event, long line, JepsenOperationDecoder decoder) {
    Call last = latest.get(event.process());
    if (event.type() == Event.Type.INVOKE) {
      requireIdle(last, line);
      Call call = new Call(event, decoder.request(event), clock.add(event, line), line);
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
    call.completed = clock.add(event, line);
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
  OperationsWithLineNumbers operations() {
    OperationsWithLineNumbers operations = new OperationsWithLineNumbers(clock.isReal());
    Map<Long, NodeId> clients = new HashMap<>();
    long id = 0;
    for (Call call : calls) {
      NodeId client = clients.computeIfAbsent(call.process, process -> NodeId.of("p" + process));
      long invoked = clock.timeAt(call.invoked);
      long completed = call.isOpen() ? clock.end() : clock.timeAt(call.completed);
      operations.add(
          new Operation(
              id++, client, call.process, call.request, call.outcome, invoked, invoked, completed),
          call.line,
          Math.max(call.line, call.completionLine));
    }
    return operations;
  }
}
