package dev.faultline.protocols.transactions;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.IsolationChecker;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import dev.faultline.protocols.transactions.TxnOperation.Read;
import dev.faultline.protocols.transactions.TxnOperation.Skew;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The service {@code txn}: transactions over a key-value store. */
public final class TxnService implements Service {
  public static final String NAME = "txn";

  private static final List<Kind> KINDS =
      List.of(
          Kind.reading(
              "read",
              Read.class,
              new Share(0.4),
              choose -> new Read(List.of(choose.key(), choose.otherKey()))),
          Kind.writing(
              "update",
              Update.class,
              new Share(0.6),
              choose ->
                  new Update(
                      List.of(choose.key()),
                      List.of(choose.key(), choose.otherKey()),
                      choose.unique())),
          Kind.writing(
              "skew",
              Skew.class,
              Share.NONE,
              choose -> new Skew(choose.key(), choose.otherKey(), choose.unique())));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Transactions: several keys are read and written at one moment.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new TxnModel());
  }

  @Override
  public List<HistoryChecker> checkers() {
    return List.of(
        IsolationChecker.rwRegister(Set.of())
            .exhaustive()
            .withTransactions(TxnService::transaction));
  }

  /** Returns the reads and then the writes. A key that is listed twice gets one new version. */
  private static Transaction transaction(Operation operation) {
    TxnOperation request = (TxnOperation) operation.operation();
    List<String> read = KvTransactionMapper.reads(request);
    List<MicroOp> steps = new ArrayList<>();
    for (int i = 0; i < read.size(); i++) {
      Optional<String> value =
          operation.outcome() instanceof Outcome.Ok<?>(Found found)
              ? found.values().get(i)
              : Optional.empty();
      steps.add(new MicroOp.Read(read.get(i), value.map(List::of).orElse(List.of())));
    }
    KvTransactionMapper.update(request)
        .ifPresent(update ->
            update.write().stream()
                .distinct()
                .forEach(key -> steps.add(new MicroOp.Write(key, update.value()))));
    return new Transaction(steps);
  }
}
