package dev.faultline.consistency;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A prefix of a sequential order of events, in which each read returns its chosen sources. */
final class SequentialOrderPrefix {
  /** An event and its place in the schedule. */
  static final class Task {
    final HistoryEvent event;

    /** The events of its session that are not scheduled. */
    final Deque<Task> session;

    final List<Use> uses = new ArrayList<>(0);
    final List<Version> writes = new ArrayList<>(0);
    int position = -1;

    Task(HistoryEvent event, Deque<Task> session) {
      this.event = event;
      this.session = session;
    }

    boolean isScheduled() {
      return position >= 0;
    }
  }

  /** A task that needs a version: because it read it, or because a read shows it appended to it. */
  record Use(Task task, Version version, ReadAccess evidence) {}

  /** A key's value after an update; the initial one has no writer. */
  static final class Version {
    final Key key;
    final @Nullable Task writer;
    final int offset;
    final List<Use> uses = new ArrayList<>(0);
    @Nullable Version overwritten;
    private int cursor;

    Version(Key key, @Nullable Task writer, int offset) {
      this.key = key;
      this.writer = writer;
      this.offset = offset;
    }

    /** Returns an unscheduled use that passes a test. It resumes where the last call ended. */
    @Nullable Use pendingUse(Predicate<Use> test) {
      for (int i = 0; i < uses.size(); i++) {
        Use use = uses.get(cursor);
        if (!use.task().isScheduled() && test.test(use)) {
          return use;
        }
        cursor = (cursor + 1) % uses.size();
      }
      return null;
    }
  }

  /** A register, or a set, all of whose reads use its initial version. */
  static final class Key {
    final KeyHistory history;
    final Version initial = new Version(this, null, -1);

    /** In the order of invocation. */
    final List<Task> writers = new ArrayList<>();

    Version current = initial;

    Key(KeyHistory history) {
      this.history = history;
    }
  }

  final ReadsFromRelation readsFrom;

  /** In the order of invocation. */
  final List<Task> tasks = new ArrayList<>();

  private final List<Task> scheduled = new ArrayList<>();
  private final Map<KeyHistory, Key> keys = new HashMap<>();
  private final Map<Integer, Version> versions = new HashMap<>();
  private final Map<Integer, BitSet> elementsRead = new HashMap<>();

  /** Prepares an empty schedule of some events; constraints that involve others are dropped. */
  SequentialOrderPrefix(ReadsFromRelation readsFrom, List<HistoryEvent> events) {
    this.readsFrom = readsFrom;
    Map<Integer, Deque<Task>> sessions = new HashMap<>();
    for (HistoryEvent event : events) {
      Task task =
          new Task(event, sessions.computeIfAbsent(event.session(), session -> new ArrayDeque<>()));
      tasks.add(task);
      task.session.add(task);
      for (WriteAccess update : readsFrom.history.updatesOf(event)) {
        Version version = new Version(key(update.key()), task, update.key().offset(update));
        versions.put(update.id(), version);
        version.key.writers.add(task);
        task.writes.add(version);
      }
    }
    for (Task task : tasks) {
      for (ReadAccess read : readsFrom.history.readsOf(task.event)) {
        WritesObservedByRead sources = readsFrom.of(read);
        if (sources != null && read.key().isSet()) {
          addSetRead(task, read, sources);
        } else if (sources != null) {
          addRegisterRead(task, read, sources);
        }
      }
    }
  }

  Key key(KeyHistory history) {
    return keys.computeIfAbsent(history, Key::new);
  }

  private void addSetRead(Task task, ReadAccess read, WritesObservedByRead sources) {
    elementsRead.put(read.id(), sources.offsets());
    addUse(task, key(read.key()).initial, read);
    BitSet writers = new BitSet();
    for (WriteAccess update : sources.additions().reversed()) {
      Version version = versions.get(update.id());
      if (version != null && !writers.get(update.event().session())) {
        writers.set(update.event().session());
        task.uses.add(new Use(task, version, read));
      }
    }
  }

  private void addRegisterRead(Task task, ReadAccess read, WritesObservedByRead sources) {
    Version previous =
        sources.base() == null ? key(read.key()).initial : versions.get(sources.base().id());
    for (WriteAccess append : sources.additions()) {
      Version version = versions.get(append.id());
      if (version != null) {
        addUse(requireNonNull(version.writer), previous, read);
      }
      previous = version;
    }
    addUse(task, previous, read);
  }

  private static void addUse(Task task, @Nullable Version version, ReadAccess evidence) {
    if (version != null && task.uses.stream().noneMatch(use -> use.version().equals(version))) {
      Use use = new Use(task, version, evidence);
      task.uses.add(use);
      version.uses.add(use);
    }
  }

  /** Returns what a task must wait for to keep its session's order and all results, if anything. */
  @Nullable SequentialOrderConstraint waitOf(Task task) {
    if (!task.session.element().equals(task)) {
      return new SequentialOrderConstraint.Session(task, task.session.element());
    }
    for (Use use : task.uses) {
      Task writer = use.version().writer;
      if (writer != null && !writer.isScheduled()) {
        return new SequentialOrderConstraint.Source(use, writer);
      }
    }
    for (Version version : task.writes) {
      Use reader =
          version.key.history.isSet()
              ? version.key.initial.pendingUse(use ->
                  !use.task().equals(task)
                      && !requireNonNull(elementsRead.get(use.evidence().id())).get(version.offset))
              : version.key.current.pendingUse(use -> !use.task().equals(task));
      if (reader != null) {
        return new SequentialOrderConstraint.Reader(task, reader);
      }
    }
    return null;
  }

  /** Returns whether a register's current value consists of these updates. */
  boolean holds(KeyHistory register, WritesObservedByRead sources) {
    Version version = key(register).current;
    for (WriteAccess append : sources.additions().reversed()) {
      if (version.offset != register.offset(append)) {
        return false;
      }
      version = requireNonNull(version.overwritten);
    }
    return version.offset == (sources.base() == null ? -1 : register.offset(sources.base()));
  }

  void add(Task task) {
    task.position = scheduled.size();
    scheduled.add(task);
    task.session.pop();
    for (Version version : task.writes) {
      version.overwritten = version.key.current;
      version.key.current = version;
    }
  }

  Task removeLast() {
    Task task = scheduled.removeLast();
    task.position = -1;
    task.session.push(task);
    for (Version version : task.writes.reversed()) {
      version.key.current = requireNonNull(version.overwritten);
    }
    return task;
  }

  List<HistoryEvent> order() {
    return scheduled.stream().map(task -> task.event).toList();
  }
}
