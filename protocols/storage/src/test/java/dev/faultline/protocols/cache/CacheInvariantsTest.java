package dev.faultline.protocols.cache;

import static dev.faultline.protocols.cache.TextStore.id;
import static dev.faultline.protocols.cache.TextStore.value;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.EntryEvicted;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CacheFact.MissCause;
import dev.faultline.protocols.cache.invariants.CacheInvariants;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Capacity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CacheInvariantsTest {
  private static final long SECOND = 1_000_000_000;
  private static final CacheConfig CONFIG =
      ConfigOverrides.with(
          ConfigOverrides.with(CacheConfig.DEFAULT, "capacity", new Capacity(2)),
          "leases",
          Optional.of(CacheConfig.Leases.DEFAULT));
  private static final Fact INVALIDATED = new EntryInvalidated(id(9), "k1");

  private static Fact stored(String key) {
    return new EntryStored(key, value("a", 1), true, 0);
  }

  private static Fact served(String text, long uptime) {
    return new EntryServed(id(2), "k1", value(text, 1), uptime);
  }

  private static Fact missed(long read, long uptime) {
    return new EntryMissed(id(read), "k1", MissCause.ABSENT, uptime);
  }

  private static InvariantHarness harness(String name) {
    return new InvariantHarness(
        CacheInvariants.all(CONFIG, new TextStore()).stream()
            .filter(each -> each.name().equals("cache/" + name))
            .findFirst()
            .orElseThrow());
  }

  private static void lastViolates(String name, String message, Fact... facts) {
    InvariantHarness harness = harness(name);
    for (Fact fact : facts) {
      harness.findsNothing();
      harness.sees("m1", fact);
    }
    assertThatThrownBy(harness::findsNothing).hasMessageContaining(message);
  }

  @Test
  void onlyLiveEntriesAreServed() {
    lastViolates(
        "live-entries",
        "after it expired",
        stored("k1"),
        served("a", 60 * SECOND - 1),
        served("a", 60 * SECOND));
    lastViolates("live-entries", "before that entry expired", stored("k1"), missed(2, 59 * SECOND));
    lastViolates("live-entries", "replaced", stored("k1"), served("b", 0));
    lastViolates("live-entries", "removed", stored("k1"), INVALIDATED, served("a", 0));
    lastViolates("live-entries", "removed", stored("k1"), new Crashed(), served("a", 0));
  }

  @Test
  void evictionFollowsCapacityAndUse() {
    lastViolates("live-entries", "capacity", stored("k1"), stored("k2"), stored("k3"));
    lastViolates(
        "live-entries",
        "evicted k1",
        stored("k1"),
        stored("k2"),
        served("a", 0),
        new EntryEvicted("k1"));
  }

  @Test
  void aRefillNeedsTheOnlyLease() {
    lastViolates("leases", "second lease", missed(1, 0), missed(2, 10 * SECOND - 1));
    for (Fact end : List.of(INVALIDATED, new Crashed(), missed(2, 10 * SECOND), stored("k1"))) {
      lastViolates("leases", "without a valid lease", missed(1, 0), end, stored("k1"));
    }
  }

  @Test
  void valuesComeFromTheSameKeyAndFromWritesThatHappened() {
    lastViolates(
        "values-from-database",
        "cached the value a for k2",
        new DatabaseCalled(id(1), "k1"),
        new DatabaseReturned(id(1), new Outcome.Ok<>("a")),
        stored("k1"),
        stored("k2"));
    lastViolates(
        "values-from-database",
        "a for k1",
        new DatabaseCalled(id(1), "k1=a"),
        new DatabaseReturned(id(1), new Outcome.Ok<>("mismatch")),
        stored("k1"));
    lastViolates(
        "values-from-database",
        "read the value a for k1",
        new CallFinished(id(1), "k1", new Outcome.Ok<>("a"), AnswerSource.DATABASE));
  }

  @Test
  void aWriteOfUnknownOutcomeInvalidatesToo() {
    Outcome<Object> unknown = new Outcome.Unknown<>();
    lastViolates(
        "writes-invalidate",
        "wrote k1",
        new DatabaseReturned(id(1), unknown),
        new CallFinished(id(1), "k1=a", unknown, AnswerSource.DATABASE));
  }

  @Test
  void invalidationsReachTheNodeOfTheEntry() {
    InvariantHarness harness =
        harness("one-node-per-key").sees("m1", stored("k1")).sees("m2", INVALIDATED);
    assertThatThrownBy(harness::findsNothing).hasMessageContaining("both m1 and m2");
  }
}
