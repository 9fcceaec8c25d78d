package dev.faultline.protocols.transactions;

import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.service.FactAwareService;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code bank}: transfers between accounts, which conserve money. */
public final class BankService implements Service, FactAwareService {
  public static final String NAME = "bank";

  private static final long MAX_AMOUNT = 2 * BankOperation.OPENING / 3;

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "transfer",
              Transfer.class,
              new Share(0.7),
              choose -> new Transfer(choose.key(), choose.otherKey(), choose.number(MAX_AMOUNT))),
          Kind.reading(
              "audit",
              Audit.class,
              new Share(0.3),
              choose -> new Audit(List.of(choose.key(), choose.otherKey()))));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A bank: money moves between accounts, and is neither made nor lost.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public boolean refuses() {
    return true;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new BankModel());
  }

  @Override
  public Validation linearizability() {
    return new BankCheck();
  }
}
