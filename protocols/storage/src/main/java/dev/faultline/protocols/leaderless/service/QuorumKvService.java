package dev.faultline.protocols.leaderless.service;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Append;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Delete;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Get;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Put;
import dev.faultline.random.Distribution;
import dev.faultline.service.Chooser;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code quorum-kv}. */
public final class QuorumKvService implements Service, DefaultTimeout {
  public static final String NAME = "quorum-kv";

  private static final List<Kind> KINDS =
      List.of(
          Kind.reading(
              "get",
              Get.class,
              new Share(0.6),
              choose -> new Get(choose.key(), Optional.empty(), work(choose))),
          Kind.writing(
              "put",
              Put.class,
              new Share(0.3),
              choose -> new Put(choose.key(), choose.unique(), Optional.empty(), work(choose))),
          Kind.writing(
              "delete",
              Delete.class,
              new Share(0.05),
              choose -> new Delete(choose.key(), Optional.empty(), work(choose))),
          Kind.writing(
              "append",
              Append.class,
              new Share(0.05),
              choose -> new Append(choose.key(), choose.unique(), Optional.empty(), work(choose))));

  private static Optional<Duration> work(Chooser choose) {
    return Optional.of(choose.work()).filter(Duration::isPositive);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A key-value store with deletes, read-modify-write, and a consistency level for each operation.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new QuorumKvModel());
  }

  @Override
  public List<HistoryChecker> checkers() {
    return List.of(ConsistencyChecker.of(new QuorumKvModel()));
  }

  /** Returns the default of {@code basic.request.timeout} in Cassandra's Java driver. */
  @Override
  public Duration defaultTimeout() {
    return Duration.ofSeconds(2);
  }

  @Override
  public Optional<Distribution> usualWork() {
    return Optional.of(new Distribution.Constant(Duration.ZERO));
  }
}
