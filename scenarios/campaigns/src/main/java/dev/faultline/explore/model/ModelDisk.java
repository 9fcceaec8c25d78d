package dev.faultline.explore.model;

import dev.faultline.disk.Cell;
import dev.faultline.disk.CrashOutcome;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A disk whose syncs complete, and whose crashes turn out, as the caller says. */
final class ModelDisk implements Disk {
  private final SortedMap<String, Store> visible = new TreeMap<>();
  private final SortedMap<String, Store> durable = new TreeMap<>();
  private final List<Write> unsynced = new ArrayList<>();
  private final List<PendingSync> syncs = new ArrayList<>();

  /** The records of a journal. A cell is a journal whose only record is replaced. */
  private static final class Store {
    private final List<Stored<Object>> records = new ArrayList<>();
    private long first;

    long end() {
      return first + records.size();
    }

    void apply(Write write) {
      int index = (int) (write.position() - first);
      if (write.kind() == Kind.DROP) {
        records.subList(0, index).clear();
        first = write.position();
      } else {
        records.subList(index, records.size()).clear();
        write.value().ifPresent(records::add);
      }
    }

    Store copy() {
      Store copy = new Store();
      copy.first = first;
      copy.records.addAll(records);
      return copy;
    }
  }

  private enum Kind {
    /** Replaces the records from a position on by the value, if there is one. */
    REPLACE,
    /** Drops the records before a position. */
    DROP
  }

  private record Write(String store, Kind kind, long position, Optional<Stored<Object>> value) {
    Write torn() {
      return new Write(store, kind, position, Optional.of(new Stored.Damaged<>()));
    }
  }

  /**
   * @param covered how many of the oldest unsynced writes it makes durable
   */
  private record PendingSync(int covered, Runnable callback) {}

  @Override
  public <T> Cell<T> cell(String name) {
    return new ModelCell<>(name);
  }

  @Override
  public <R> Journal<R> journal(String name) {
    return new ModelJournal<>(name);
  }

  @Override
  public void sync(Runnable callback) {
    syncs.add(new PendingSync(unsynced.size(), callback));
  }

  @Override
  public void sync(Runnable callback, Runnable failed) {
    sync(callback);
  }

  boolean hasPendingSync() {
    return !syncs.isEmpty();
  }

  /** Completes the oldest sync, and returns its callback. */
  Runnable completeSync() {
    PendingSync done = syncs.removeFirst();
    persist(done.covered());
    syncs.replaceAll(later -> new PendingSync(later.covered() - done.covered(), later.callback()));
    return done.callback();
  }

  void persistAll() {
    persist(unsynced.size());
  }

  private void persist(int count) {
    List<Write> oldest = unsynced.subList(0, count);
    oldest.forEach(write -> apply(durable, write));
    oldest.clear();
  }

  private static void apply(SortedMap<String, Store> stores, Write write) {
    stores.computeIfAbsent(write.store(), first -> new Store()).apply(write);
  }

  /** Returns the names of the cells and journals that have unsynced values. */
  List<String> unsyncedStores() {
    return unsynced.stream()
        .filter(write -> write.value().isPresent())
        .map(Write::store)
        .distinct()
        .toList();
  }

  /**
   * Returns all that a crash can leave: a prefix of each store's writes, and perhaps a torn one.
   */
  List<CrashOutcome> crashOutcomes(boolean mayTear) {
    List<CrashOutcome> outcomes = List.of(CrashOutcome.LOSES_ALL);
    for (Map.Entry<String, List<Write>> store : unsyncedByStore().entrySet()) {
      List<CrashOutcome> extended = new ArrayList<>();
      List<Write> writes = store.getValue();
      for (CrashOutcome others : outcomes) {
        for (int kept = 0; kept <= writes.size(); kept++) {
          extended.add(extend(others, store.getKey(), kept, false));
          if (mayTear && kept < writes.size() && writes.get(kept).value().isPresent()) {
            extended.add(extend(others, store.getKey(), kept, true));
          }
        }
      }
      outcomes = extended;
    }
    return outcomes;
  }

  private static CrashOutcome extend(CrashOutcome others, String store, int kept, boolean tears) {
    SortedMap<String, Integer> keep = new TreeMap<>(others.keep());
    if (kept > 0) {
      keep.put(store, kept);
    }
    return new CrashOutcome(
        keep,
        tears ? Stream.concat(others.tear().stream(), Stream.of(store)).toList() : others.tear());
  }

  private SortedMap<String, List<Write>> unsyncedByStore() {
    return unsynced.stream()
        .collect(Collectors.groupingBy(Write::store, TreeMap::new, Collectors.toList()));
  }

  void crash(CrashOutcome outcome) {
    unsyncedByStore()
        .forEach((store, writes) -> {
          int kept = Math.min(outcome.kept(store), writes.size());
          writes.subList(0, kept).forEach(write -> apply(durable, write));
          if (kept < writes.size()
              && writes.get(kept).value().isPresent()
              && outcome.tear().contains(store)) {
            apply(durable, writes.get(kept).torn());
          }
        });
    unsynced.clear();
    syncs.clear();
    reopen();
  }

  /** Fills a blank disk with what is durable on another. */
  void loadDurable(ModelDisk other) {
    other.durable.forEach((name, store) -> durable.put(name, store.copy()));
    reopen();
  }

  private void reopen() {
    visible.clear();
    durable.forEach((name, store) -> visible.put(name, store.copy()));
  }

  private void write(String store, Kind kind, long position, @Nullable Object value) {
    Write write =
        new Write(store, kind, position, Optional.ofNullable(value).map(Stored.Value::new));
    apply(visible, write);
    unsynced.add(write);
  }

  private Store store(String name) {
    return Objects.requireNonNullElseGet(visible.get(name), Store::new);
  }

  @SuppressWarnings("unchecked") // A store holds what its cell or journal has written.
  private static <T> Stored<T> cast(Stored<Object> record) {
    return (Stored<T>) record;
  }

  private final class ModelCell<T> implements Cell<T> {
    private final String name;

    ModelCell(String name) {
      this.name = name;
    }

    @Override
    public Stored<T> read() {
      List<Stored<Object>> records = store(name).records;
      return records.isEmpty() ? new Stored.Empty<>() : cast(records.getFirst());
    }

    @Override
    public void write(T value) {
      ModelDisk.this.write(name, Kind.REPLACE, 0, value);
    }
  }

  private final class ModelJournal<R> implements Journal<R> {
    private final String name;

    ModelJournal(String name) {
      this.name = name;
    }

    @Override
    public long first() {
      return store(name).first;
    }

    @Override
    public long size() {
      return store(name).end();
    }

    @Override
    public Stored<R> read(long position) {
      requireWithin(position, size() - 1);
      return cast(store(name).records.get((int) (position - first())));
    }

    @Override
    public void append(R record) {
      write(name, Kind.REPLACE, size(), record);
    }

    @Override
    public void truncate(long size) {
      requireWithin(size, size());
      if (size < size()) {
        write(name, Kind.REPLACE, size, null);
      }
    }

    @Override
    public void dropBefore(long position) {
      requireWithin(position, size());
      if (position > first()) {
        write(name, Kind.DROP, position, null);
      }
    }

    private void requireWithin(long position, long last) {
      if (position < first() || position > last) {
        throw new IllegalArgumentException("the journal has no position " + position);
      }
    }
  }
}
