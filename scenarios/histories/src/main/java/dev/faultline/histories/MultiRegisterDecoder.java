package dev.faultline.histories;

import dev.faultline.histories.model.MultiRegisterModel;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import java.util.List;

/** Decodes Knossos's transactions over registers, whose values need not be unique. */
final class MultiRegisterDecoder implements JepsenOperationDecoder {
  private final TransactionParser parser = new TransactionParser(false);
  private final InitialRegisterValue initial;

  MultiRegisterDecoder(HistoryReaderOptions options, HistoryParseWarnings warnings) {
    initial = new InitialRegisterValue(options, warnings);
  }

  @Override
  public Record request(Event event) {
    Transaction request = parser.request(event);
    noteWrites(request, event);
    return request;
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    Transaction result = parser.result((Transaction) request, event);
    for (MicroOp step : result.steps()) {
      if (step instanceof MicroOp.Read(Object key, List<?> values)) {
        initial.read(event, key, values.isEmpty() ? null : values.getFirst());
      }
    }
    return new Outcome.Ok<>(result);
  }

  @Override
  public NilRegisterReads nilReads() {
    return new NilRegisterReads(initial.hasNilReads(), MultiRegisterDecoder::withoutNilReads);
  }

  private static Outcome<?> withoutNilReads(Outcome<?> outcome) {
    if (!(outcome instanceof Outcome.Ok<?>(Transaction result))) {
      return outcome;
    }
    return new Outcome.Ok<>(
        new Transaction(
            result.steps().stream()
                .filter(step -> !(step instanceof MicroOp.Read read && read.values().isEmpty()))
                .toList()));
  }

  @Override
  public HistorySpecification specification() {
    MultiRegisterModel model = InitialRegisterValue.byKey(initial.get(), MultiRegisterModel::new);
    return HistorySpecification.of(model);
  }

  private void noteWrites(Transaction transaction, Event event) {
    for (MicroOp step : transaction.steps()) {
      if (step instanceof MicroOp.Write(Object key, Object value)) {
        initial.write(event, key, value);
      }
    }
  }
}
