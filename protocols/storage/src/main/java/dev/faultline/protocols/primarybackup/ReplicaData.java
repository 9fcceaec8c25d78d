package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.KvStore;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * A replica's key-value state and deduplication table. Hinted writes can arrive out of order, so
 * the table stores ranges of executed sequence numbers, not only the last one of each session.
 */
final class ReplicaData {
  private final KvStore store = new KvStore();
  private final Map<Session, Writes> sessions = new LinkedHashMap<>();

  // The digest is computed lazily, because values grow and a restart replays the logged writes.
  private final Map<String, Long> digestByKey = new LinkedHashMap<>();
  private final Set<String> changedKeys = new LinkedHashSet<>();
  private long digest;

  /** A mutable {@link Snapshot.Used}; {@code runs} maps the start of each range to its end. */
  private record Writes(NavigableMap<Long, Long> runs, KvResult result, Position latest) {}

  KvResult.Found read(String key) {
    return (KvResult.Found) store.execute(new KvOperation.Get(key));
  }

  void execute(Command write, Position position) {
    changedKeys.add(write.operation().key());
    KvResult result = store.execute(write.operation());
    WriteId id = write.id();
    Writes before = sessions.get(id.session());
    NavigableMap<Long, Long> runs = before == null ? new TreeMap<>() : before.runs();
    sessions.put(id.session(), new Writes(runs, isSuperseded(id) ? result(id) : result, position));
    add(runs, id.sequence());
  }

  private static void add(NavigableMap<Long, Long> runs, long number) {
    Map.Entry<Long, Long> below = runs.floorEntry(number);
    long first = below != null && below.getValue() == number - 1 ? below.getKey() : number;
    runs.put(first, Objects.requireNonNullElse(runs.remove(number + 1), number));
  }

  boolean hasExecuted(WriteId id) {
    Writes writes = sessions.get(id.session());
    Map.Entry<Long, Long> run = writes == null ? null : writes.runs().floorEntry(id.sequence());
    return run != null && run.getValue() >= id.sequence();
  }

  /** Returns whether a later write of the same session has been executed. */
  boolean isSuperseded(WriteId id) {
    Writes writes = sessions.get(id.session());
    return writes != null && writes.runs().lastEntry().getValue() > id.sequence();
  }

  /** Returns the result of a write that was executed and is not superseded. */
  KvResult result(WriteId id) {
    return Objects.requireNonNull(sessions.get(id.session())).result();
  }

  /** Returns a log position at or after that of an executed write. */
  Position position(WriteId id) {
    return Objects.requireNonNull(sessions.get(id.session())).latest();
  }

  long digest() {
    for (String key : changedKeys) {
      long current = digest(key);
      digest += current - Objects.requireNonNullElse(digestByKey.put(key, current), 0L);
    }
    changedKeys.clear();
    return digest;
  }

  private long digest(String key) {
    return read(key).value().map(value -> Hash.combine(Hash.of(key), Hash.of(value))).orElse(0L);
  }

  Snapshot snapshot(Position end) {
    List<Snapshot.Used> used = new ArrayList<>();
    sessions.forEach((session, writes) -> {
      List<Snapshot.Run> runs = new ArrayList<>();
      writes.runs().forEach((first, last) -> runs.add(new Snapshot.Run(first, last)));
      used.add(new Snapshot.Used(session, runs, writes.result(), writes.latest()));
    });
    return new Snapshot(end, store.snapshot(), used);
  }

  void restore(Snapshot snapshot) {
    store.restore(snapshot.pairs());
    changedKeys.addAll(digestByKey.keySet());
    snapshot.pairs().forEach(pair -> changedKeys.add(((Item.Pair) pair).key()));
    sessions.clear();
    for (Snapshot.Used used : snapshot.sessions()) {
      NavigableMap<Long, Long> runs = new TreeMap<>();
      used.runs().forEach(run -> runs.put(run.first(), run.last()));
      sessions.put(used.session(), new Writes(runs, used.result(), used.latest()));
    }
  }
}
