package dev.faultline.service;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.service.RegisterOperation.CompareAndSet;
import dev.faultline.service.RegisterOperation.Read;
import dev.faultline.service.RegisterOperation.Write;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The single register {@code register}. */
final class RegisterService implements Service {
  private static final List<Kind> KINDS =
      List.of(
          Kind.reading("read", Read.class, new Share(0.6), choose -> new Read()),
          Kind.writing("write", Write.class, new Share(0.3), choose -> new Write(choose.unique())),
          Kind.writing(
              "cas",
              CompareAndSet.class,
              new Share(0.1),
              choose -> new CompareAndSet(choose.lastWritten(), choose.unique())));

  @Override
  public String name() {
    return "register";
  }

  @Override
  public String about() {
    return "One register: a single value, read, replaced or compared and set.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new RegisterModel());
  }

  @Override
  public List<HistoryChecker> checkers() {
    return List.of(ConsistencyChecker.of(new RegisterModel()));
  }
}
