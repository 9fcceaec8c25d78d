package dev.faultline.protocols.transactions;

import dev.faultline.check.Model;
import dev.faultline.protocols.transactions.TxnOperation.Read;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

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
                      choose.unique())));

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
}
