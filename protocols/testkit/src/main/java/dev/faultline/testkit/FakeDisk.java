package dev.faultline.testkit;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A fake disk on which the test completes syncs and corrupts records. */
public final class FakeDisk implements Disk {
  private final Map<String, FakeJournal> journals = new TreeMap<>();
  private final Map<String, FakeCell> cells = new TreeMap<>();
  private final Deque<Runnable> syncs = new ArrayDeque<>();

  @Override
  @SuppressWarnings("unchecked")
  public <T> Cell<T> cell(String name) {
    return (Cell<T>) cells.computeIfAbsent(name, key -> new FakeCell());
  }

  @Override
  @SuppressWarnings("unchecked")
  public <R> Journal<R> journal(String name) {
    return (Journal<R>) journals.computeIfAbsent(name, key -> new FakeJournal());
  }

  @Override
  public void sync(Runnable durable) {
    syncs.add(durable);
  }

  @Override
  public void sync(Runnable durable, Runnable failed) {
    syncs.add(durable);
  }

  /** Completes all pending syncs, in order. */
  public void completeSyncs() {
    while (!syncs.isEmpty()) {
      syncs.remove().run();
    }
  }

  public int openSyncs() {
    return syncs.size();
  }

  /** Simulates a crash: pending syncs never complete. */
  public void crash() {
    syncs.clear();
  }

  public FakeJournal wal() {
    return (FakeJournal) this.<Object>journal("wal");
  }

  /** An in-memory cell. */
  private static final class FakeCell implements Cell<Object> {
    private Stored<Object> value = new Stored.Empty<>();

    @Override
    public Stored<Object> read() {
      return value;
    }

    @Override
    public void write(Object written) {
      value = new Stored.Value<>(written);
    }
  }

  /** An in-memory journal that tests can corrupt. */
  public static final class FakeJournal implements Journal<Object> {
    private final List<Stored<Object>> records = new ArrayList<>();
    private int first;

    @Override
    public long first() {
      return first;
    }

    @Override
    public long size() {
      return first + records.size();
    }

    @Override
    public Stored<Object> read(long position) {
      return records.get((int) position - first);
    }

    @Override
    public void append(Object record) {
      records.add(new Stored.Value<>(record));
    }

    @Override
    public void truncate(long size) {
      records.subList((int) size - first, records.size()).clear();
    }

    @Override
    public void dropBefore(long position) {
      records.subList(0, (int) position - first).clear();
      first = (int) position;
    }

    public void damage(int position) {
      records.set(position - first, new Stored.Damaged<>());
    }

    public List<Stored<Object>> copy() {
      return List.copyOf(records);
    }

    /** Appends the tail of an earlier copy, as if the disk had lost a truncation. */
    public void bringBackEndOf(List<Stored<Object>> old) {
      records.addAll(old.subList(records.size(), old.size()));
    }
  }
}
