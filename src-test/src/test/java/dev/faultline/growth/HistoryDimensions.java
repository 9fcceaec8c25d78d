package dev.faultline.growth;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.EVENTUAL;
import static dev.faultline.check.ConsistencyModel.LINEARIZABLE;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.SEQUENTIAL;
import static dev.faultline.check.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.ConsistencyModel.STRICT_SERIALIZABLE;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;
import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.VIOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.consistency.Staleness;
import dev.faultline.growth.KvStore.Load;
import dev.faultline.growth.KvStore.Reads;
import dev.faultline.histories.HistoryReader;
import dev.faultline.histories.RecordedHistory;
import dev.faultline.history.Operation;
import dev.faultline.service.KvModel;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** The checkers of histories. Each size is a number of operations. */
final class HistoryDimensions {
  private static final int SIZE = 3_000;

  private HistoryDimensions() {}

  /** How many clients and keys a history has. */
  private enum Shape {
    ONE_KEY,
    TEN_KEYS,
    MANY_CLIENTS,
    GROWING_KEYS;

    List<Operation> history(int size, Reads reads, Load load) {
      return switch (this) {
        case ONE_KEY -> KvStore.history(size, reads, load, 10, 1);
        case TEN_KEYS -> KvStore.history(size, reads, load, 10, 10);
        case MANY_CLIENTS -> KvStore.history(size, reads, load, 50, 10);
        case GROWING_KEYS -> KvStore.history(size, reads, load, 10, size / 30);
      };
    }
  }

  static List<Dimension> all() {
    return List.of(
        kv(LINEARIZABLE, Reads.LINEARIZABLE, Load.MIXED, Shape.ONE_KEY, PASS),
        kv(LINEARIZABLE, Reads.LINEARIZABLE, Load.FEW_VALUES, Shape.GROWING_KEYS, PASS),
        // A search whose limit grows with the history comes first; a shorter one ends before it.
        kv(LINEARIZABLE, Reads.ONCE_STALE, Load.MIXED, Shape.TEN_KEYS, VIOLATION).from(10_000),
        kv(SEQUENTIAL, Reads.LINEARIZABLE, Load.MIXED, Shape.ONE_KEY, PASS),
        kv(SEQUENTIAL, Reads.LINEARIZABLE, Load.FEW_VALUES, Shape.ONE_KEY, PASS),
        kv(SEQUENTIAL, Reads.SEQUENTIAL, Load.MIXED, Shape.MANY_CLIENTS, PASS),
        kv(SEQUENTIAL, Reads.SEQUENTIAL, Load.MIXED, Shape.GROWING_KEYS, PASS),
        kv(SEQUENTIAL, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, VIOLATION),
        kv(SEQUENTIAL, Reads.STALE, Load.MIXED, Shape.TEN_KEYS, VIOLATION),
        // A shorter history violates other models, which takes fewer passes to show.
        kv(SEQUENTIAL, Reads.STALE, Load.MIXED, Shape.MANY_CLIENTS, VIOLATION).from(30_000),
        kv(SEQUENTIAL, Reads.ONCE_STALE, Load.MIXED, Shape.ONE_KEY, VIOLATION),
        kv(SEQUENTIAL, Reads.ONCE_STALE, Load.MIXED, Shape.GROWING_KEYS, VIOLATION),
        kv(SEQUENTIAL, Reads.ONCE_STALE, Load.SEPARATE_WRITERS, Shape.TEN_KEYS, VIOLATION),
        kv(CAUSAL, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, PASS),
        kv(READ_YOUR_WRITES, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, PASS),
        kv(MONOTONIC_READS, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, PASS),
        kv(MONOTONIC_WRITES, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, PASS),
        kv(WRITES_FOLLOW_READS, Reads.CAUSAL, Load.MIXED, Shape.TEN_KEYS, PASS),
        new Dimension("eventual", SIZE, HistoryDimensions::eventual),
        new Dimension("staleness", SIZE, HistoryDimensions::staleness),
        recorded("counter", SEQUENTIAL, JepsenFiles::counter),
        recorded("list-append", STRICT_SERIALIZABLE, size -> JepsenFiles.transactions(size, true)),
        recorded("rw-register", STRICT_SERIALIZABLE, size -> JepsenFiles.transactions(size, false)),
        recorded("rw-register", SNAPSHOT_ISOLATION, size -> JepsenFiles.transactions(size, false)));
  }

  private static Dimension kv(
      ConsistencyModel model, Reads reads, Load load, Shape shape, Verdict expected) {
    String name = model.key() + "/" + reads + " reads, " + load + ", " + shape;
    return new Dimension(
        name.toLowerCase(Locale.ROOT).replace('_', ' '),
        SIZE,
        size -> {
          List<Operation> history = shape.history(size, reads, load);
          HistoryChecker checker =
              model == LINEARIZABLE
                  ? new LinearizabilityChecker(new KvModel())
                  : ConsistencyChecker.of(new KvModel());
          return () -> expect(expected, checker.check(history, model));
        });
  }

  private static Callable<?> eventual(int size) {
    List<Operation> history = KvStore.settledHistory(size, size / 30);
    return () -> expect(PASS, ConsistencyChecker.of(new KvModel()).check(history, EVENTUAL));
  }

  private static Callable<?> staleness(int size) {
    List<Operation> history = Shape.TEN_KEYS.history(size, Reads.STALE, Load.MIXED);
    return () -> Staleness.measure(new KvModel(), history).orElseThrow();
  }

  private interface FileGenerator extends Serializable {
    Path write(int size) throws Exception;
  }

  private static Dimension recorded(String type, ConsistencyModel model, FileGenerator file) {
    return new Dimension(
        model.key() + "/" + type,
        1_000,
        size -> {
          RecordedHistory history = HistoryReader.of(type).read(file.write(size));
          return () -> expect(PASS, history.check(model));
        });
  }

  private static HistoryReport expect(Verdict expected, HistoryReport report) {
    assertThat(report.verdict()).as(report::toString).isEqualTo(expected);
    return report;
  }
}
