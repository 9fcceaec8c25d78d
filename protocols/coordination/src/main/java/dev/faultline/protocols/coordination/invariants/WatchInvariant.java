package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import dev.faultline.protocols.coordination.CoordinationFact.SessionLost;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.CoordinationFact.WatchSet;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the notifications that each session must get, in order, for subclasses to check. */
abstract class WatchInvariant extends DataTreeInvariant {
  /** For each watch, the sessions that have set it; never iterated. */
  private final Map<Watch, List<Long>> watchers = new HashMap<>();

  /** The notifications that each session has yet to deliver; never iterated. */
  private final Map<Long, Deque<Expected>> undelivered = new HashMap<>();

  /** A change that fired a watch. */
  record Expected(Watch watch, long revision, Sighting change) {
    boolean matches(Notified heard) {
      return watch.equals(heard.watch()) && revision == heard.revision();
    }
  }

  WatchInvariant(String name, String reason) {
    super(
        name,
        reason,
        List.of(
            WatchSet.class,
            EntryCreated.class,
            EntryChanged.class,
            EntryDeleted.class,
            Notified.class,
            SawRevision.class,
            SessionLost.class));
  }

  /** Returns the revision of the tree that a fact shows its node to have reached, if any. */
  @Override
  public final Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Step step when observes().contains(step.getClass()) -> at(step.revision());
      case Notified heard -> at(heard.revision());
      case SawRevision saw -> at(saw.revision());
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> at(long revision) {
    return Optional.of(new FactAssertion("the tree", "revision " + revision));
  }

  @Override
  protected final void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case WatchSet set ->
          watchers.computeIfAbsent(set.watch(), none -> new ArrayList<>(1)).add(set.session());
      case EntryCreated created ->
          fireCreatedOrDeleted(created.path(), created.revision(), verdicts);
      case EntryDeleted deleted ->
          fireCreatedOrDeleted(deleted.path(), deleted.revision(), verdicts);
      case EntryChanged changed -> fire(Watch.entry(changed.path()), changed.revision(), verdicts);
      case Notified heard -> {
        onNotified(heard, firstUndelivered(heard.session()), node, verdicts);
        undelivered.computeIfPresent(heard.session(), (session, due) -> without(heard, due));
      }
      case SawRevision saw -> onRevisionSeen(saw, firstUndelivered(saw.session()), node, verdicts);
      case SessionLost lost -> undelivered.remove(lost.session());
      default -> {}
    }
  }

  private void fireCreatedOrDeleted(EntryPath path, long revision, Verdicts verdicts) {
    fire(Watch.entry(path), revision, verdicts);
    fire(Watch.children(path), revision, verdicts);
    fire(Watch.children(path.parent()), revision, verdicts);
  }

  private void fire(Watch watch, long revision, Verdicts verdicts) {
    List<Long> sessions = watchers.remove(watch);
    if (sessions != null) {
      Expected due = new Expected(watch, revision, verdicts.sighting());
      for (Long session : sessions) {
        undelivered.computeIfAbsent(session, none -> new ArrayDeque<>(1)).add(due);
      }
    }
  }

  private Optional<Expected> firstUndelivered(long session) {
    return Optional.ofNullable(undelivered.get(session)).map(Deque::peek);
  }

  /** Removes a delivered notification. Returns null for an empty queue, so that it is freed. */
  private static @Nullable Deque<Expected> without(Notified heard, Deque<Expected> due) {
    due.stream().filter(each -> each.matches(heard)).findFirst().ifPresent(due::remove);
    return due.isEmpty() ? null : due;
  }

  /** Checks a delivered notification; {@code first} is the one that was expected next. */
  void onNotified(Notified heard, Optional<Expected> first, NodeId client, Verdicts verdicts) {}

  /** Checks a revision that a client saw; {@code first} is its oldest undelivered change. */
  void onRevisionSeen(
      SawRevision saw, Optional<Expected> first, NodeId client, Verdicts verdicts) {}
}
