package dev.faultline.service;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The key-value store {@code kv}. */
final class KvService implements Service {
  private static final List<Kind> KINDS =
      List.of(
          Kind.reading("get", Get.class, new Share(0.6), choose -> new Get(choose.key())),
          Kind.writing(
              "put", Put.class, new Share(0.25), choose -> new Put(choose.key(), choose.unique())),
          Kind.writing(
              "append",
              Append.class,
              new Share(0.05),
              choose -> new Append(choose.key(), choose.unique())),
          Kind.writing(
              "cas",
              CompareAndSet.class,
              new Share(0.1),
              choose -> new CompareAndSet(choose.key(), choose.lastWritten(), choose.unique())));

  @Override
  public String name() {
    return "kv";
  }

  @Override
  public String about() {
    return "A key-value store: text under keys, read, replaced, extended or compared and set.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new KvModel());
  }

  @Override
  public List<HistoryChecker> checkers() {
    return List.of(ConsistencyChecker.of(new KvModel()));
  }
}
