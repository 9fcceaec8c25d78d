package dev.faultline.histories;

import dev.faultline.check.HistoryChecker;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.Transaction;
import java.util.List;
import java.util.Optional;

/** Decodes Elle's transactions. As in Elle, the function of an event does not matter. */
record TransactionDecoder(TransactionParser parser, HistoryChecker checker)
    implements JepsenOperationDecoder {
  @Override
  public Record request(Event event) {
    return parser.request(event);
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    return new Outcome.Ok<>(parser.result((Transaction) request, event));
  }

  @Override
  public boolean hasKeys() {
    return true;
  }

  @Override
  public HistorySpecification specification() {
    return new HistorySpecification(Optional.empty(), List.of(checker), false);
  }
}
