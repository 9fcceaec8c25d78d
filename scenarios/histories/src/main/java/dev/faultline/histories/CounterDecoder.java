package dev.faultline.histories;

import dev.faultline.histories.model.CounterModel;
import dev.faultline.histories.model.CounterOperation;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import org.jspecify.annotations.Nullable;

/** Decodes add and read of a counter. */
final class CounterDecoder implements JepsenOperationDecoder {
  private final long initial;

  /** The sum of all magnitudes, which bounds every value of the counter. */
  private double magnitude;

  CounterDecoder(HistoryReaderOptions options) {
    initial =
        options.has(HistoryReaderOptions.INITIAL)
            ? amount(options.initial, HistoryReaderOptions.INITIAL)
            : 0;
  }

  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "add" -> new CounterOperation.Add(amount(event.value(), "the value of 'add'"));
      case "read" -> new CounterOperation.Read();
      default -> throw JepsenOperationDecoder.unknownFunction(event, "add", "read");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (request instanceof CounterOperation.Read) {
      return new Outcome.Ok<>(
          new CounterOperation.Count(
              ParsedValueHelpers.integer(event.value(), "the value of 'read'")));
    }
    requireSameArgument(request, event);
    return DONE;
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(new CounterModel(initial));
  }

  private long amount(@Nullable Object value, String what) {
    long amount = ParsedValueHelpers.integer(value, what);
    magnitude += Math.abs((double) amount);
    ParsedValueHelpers.require(
        magnitude < 0x1p62, "the absolute values of the added amounts must sum to less than 2^61");
    return amount;
  }
}
