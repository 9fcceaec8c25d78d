package dev.faultline.histories;

import dev.faultline.histories.model.Done;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import java.util.List;

/**
 * Gives the events of one history their meaning, in the order of the file. It rejects an event with
 * an {@link IllegalArgumentException}.
 */
interface JepsenOperationDecoder {
  Outcome<?> UNKNOWN = new Outcome.Unknown<>();
  Outcome<?> FAILED = new Outcome.Failed<>("failed");
  Outcome<?> DONE = new Outcome.Ok<>(new Done());

  Record request(Event invocation);

  Outcome<?> ok(Record request, Event completion);

  default Outcome<?> fail(Record request, Event completion) {
    return FAILED;
  }

  /** Returns whether it tells operations on different keys apart. */
  default boolean hasKeys() {
    return false;
  }

  /** Returns how to leave out the reads of nil among the events so far. */
  default NilRegisterReads nilReads() {
    return NilRegisterReads.NONE;
  }

  /** Returns the specification, which may depend on the events so far. */
  HistorySpecification specification();

  /** Checks that a completion which repeats the argument of its invocation has not changed it. */
  default void requireSameArgument(Record request, Event completion) {
    if (completion.fields().get("value") != null && !request(completion).equals(request)) {
      throw ParsedValueHelpers.expected("the same value as in the invocation", completion.value());
    }
  }

  static IllegalArgumentException unknownFunction(Event event, String... known) {
    return ParsedValueHelpers.unknown("f", event.function(), List.of(known));
  }
}
