package dev.faultline.protocols.cache;

import static dev.faultline.protocols.cache.TextStore.id;
import static dev.faultline.protocols.cache.TextStore.value;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.metrics.StaleEntryMetricCollector;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaleEntryMetricCollectorTest {
  private final TextStore store = new TextStore();
  private final MetricCollector meter =
      new StaleEntryMetricCollector(store, new Period(0, 100, /* window= */ 1));
  private long time;

  /** Reports a fact in each nanosecond, and returns stale sets, stale hits and the longest time. */
  private List<String> measure(Fact... facts) {
    for (Fact fact : facts) {
      meter.on(fact, NodeId.of("m1"), time);
      if (fact instanceof DatabaseReturned call) {
        meter.on(
            new CallFinished(call.id(), "", call.outcome(), AnswerSource.DATABASE),
            NodeId.of("c1"),
            time);
      }
      time++;
    }
    return meter.measure(time).values().stream()
        .map(value -> value.isExact() ? "" + (long) value.amount() : "bound")
        .toList();
  }

  private static Fact call(int id, String operation) {
    return new DatabaseCalled(id(id), operation);
  }

  private static Fact ok(int id, String result) {
    return new DatabaseReturned(id(id), new Outcome.Ok<>(result));
  }

  private static Fact hit(String text, int source) {
    return new EntryServed(id(0), "k1", value(text, source), 0);
  }

  @Test
  void aSetIsStaleOnceTheInvalidationHasPassed() {
    Fact set = new EntryStored("k1", value("initial", 1), true, 0);
    assertThat(measure(call(1, "k1"), call(2, "k1=a"), ok(2, "ok"), ok(1, "initial"), set))
        .containsExactly("0", "0", "0");
    assertThat(measure(new EntryInvalidated(id(2), "k1"), set, hit("initial", 1)))
        .containsExactly("1", "1", "5");
  }

  @Test
  void aReadThatSawAConcurrentWriteIsFresh() {
    assertThat(measure(call(1, "k1"), call(2, "k1=a"), ok(1, "a"), ok(2, "ok"), hit("a", 1)))
        .containsExactly("0", "0", "0");
  }

  @Test
  void aValueThatIsWrittenAgainIsFresh() {
    assertThat(
            measure(
                call(1, "k1=a"),
                ok(1, "ok"),
                call(2, "k1=b"),
                ok(2, "ok"),
                call(3, "k1=a"),
                ok(3, "ok"),
                hit("a", 1)))
        .containsExactly("0", "0", "0");
  }

  @Test
  void anEntryThatStaysStaleIsComparedWithEachWriteOnce() {
    for (int i = 1; i <= 30; i++) {
      measure(call(i, "k1=" + i), ok(i, "ok"), hit("1", 1));
    }
    assertThat(measure(hit("30", 30))).containsExactly("0", "29", "85");
    assertThat(store.comparisons).isLessThan(40);
  }

  @Test
  void concurrentWritesGiveLowerBounds() {
    assertThat(measure(call(1, "k1=a"), call(2, "k1=b"), ok(1, "ok"), ok(2, "ok"), hit("a", 1)))
        .containsExactly("0", "bound", "bound");
  }
}
