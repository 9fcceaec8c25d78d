package dev.faultline.histories;

import dev.faultline.histories.syntax.Interner;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses transactions, which are lists of {@code [function key value]}. */
final class TransactionParser {
  private final Interner interner = new Interner();
  private final boolean lists;

  /** Creates a parser for transactions over lists, or else over registers. */
  TransactionParser(boolean lists) {
    this.lists = lists;
  }

  /** Parses an invocation, in which the values of reads mean nothing. */
  Transaction request(Event event) {
    List<?> steps = steps(event);
    MicroOp[] parsed = new MicroOp[steps.size()];
    for (int i = 0; i < parsed.length; i++) {
      List<?> step = step(steps.get(i));
      Object key = ParsedValueHelpers.present(step.get(1), "a key");
      parsed[i] =
          isRead(step)
              ? interner.intern(new MicroOp.Read(key, List.of()))
              : new MicroOp.Write(key, ParsedValueHelpers.scalar(step.get(2), "the value written"));
    }
    return new Transaction(List.of(parsed));
  }

  /** Parses a completion, which must have the steps of its request. */
  Transaction result(Transaction request, Event event) {
    List<?> steps = steps(event);
    MicroOp[] parsed = new MicroOp[request.steps().size()];
    if (steps.size() != parsed.length) {
      throw ParsedValueHelpers.expected(
          "as many steps as in the invocation (" + parsed.length + ")", steps);
    }
    for (int i = 0; i < parsed.length; i++) {
      parsed[i] = complete(request.steps().get(i), step(steps.get(i)));
    }
    return new Transaction(List.of(parsed));
  }

  private MicroOp complete(MicroOp asked, List<?> step) {
    Object value = step.get(2);
    boolean read = isRead(step);
    boolean same =
        asked instanceof MicroOp.Write write ? !read && write.value().equals(value) : read;
    if (!same || !asked.key().equals(step.get(1))) {
      throw ParsedValueHelpers.expected("the same step as in the invocation", step);
    }
    return read && value != null
        ? interner.intern(new MicroOp.Read(asked.key(), valuesRead(value)))
        : asked;
  }

  private List<?> valuesRead(Object value) {
    List<?> values =
        lists ? ParsedValueHelpers.list(value, "a list or nil as the value read") : List.of(value);
    for (int i = 0; i < values.size(); i++) {
      ParsedValueHelpers.scalar(values.get(i), lists ? "an element" : "the value read");
    }
    return values;
  }

  private boolean isRead(List<?> step) {
    Object function = step.getFirst();
    switch (function instanceof String name ? name : "") {
      case "r", "read" -> {
        return true;
      }
      case "append" ->
          ParsedValueHelpers.require(
              lists, "expected 'r' or 'w', got 'append'; use --model list-append");
      case "w", "write" ->
          ParsedValueHelpers.require(
              !lists, "expected 'r' or 'append', got a write; use --model rw-register");
      default ->
          throw ParsedValueHelpers.unknown(
              "step",
              function,
              lists ? List.of("r", "append") : List.of("r", "w", "read", "write"));
    }
    return false;
  }

  private static List<?> steps(Event event) {
    return ParsedValueHelpers.list(event.value(), "a transaction: a list of [function key value]");
  }

  private static List<?> step(@Nullable Object step) {
    return ParsedValueHelpers.tuple(step, 3, "[function key value] as a step of the transaction");
  }
}
