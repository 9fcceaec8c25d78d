package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Claim;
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

/** Works out from watches and changes what each session has to hear, and in which order. */
abstract class WatchRule extends TreeRule {
  /** Looked up only, both. */
  private final Map<Watch, List<Long>> watchers = new HashMap<>();

  private final Map<Long, Deque<Due>> unheard = new HashMap<>();

  /** A change that fired a watch. */
  record Due(Watch watch, long revision, Sighting change) {
    boolean isToldBy(Notified heard) {
      return watch.equals(heard.watch()) && revision == heard.revision();
    }
  }

  WatchRule(String name, String reason) {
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

  /** All is about one sequence of changes, and about how far somebody has come in it. */
  @Override
  public final Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Step step when observes().contains(step.getClass()) -> at(step.revision());
      case Notified heard -> at(heard.revision());
      case SawRevision saw -> at(saw.revision());
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> at(long revision) {
    return Optional.of(new Claim("the tree", "revision " + revision));
  }

  @Override
  protected final void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case WatchSet set ->
          watchers.computeIfAbsent(set.watch(), none -> new ArrayList<>(1)).add(set.session());
      case EntryCreated created -> fireAround(created.path(), created.revision(), verdicts);
      case EntryDeleted deleted -> fireAround(deleted.path(), deleted.revision(), verdicts);
      case EntryChanged changed -> fire(Watch.entry(changed.path()), changed.revision(), verdicts);
      case Notified heard -> {
        heard(heard, firstUnheard(heard.session()), node, verdicts);
        unheard.computeIfPresent(heard.session(), (session, due) -> without(heard, due));
      }
      case SawRevision saw -> saw(saw, firstUnheard(saw.session()), node, verdicts);
      case SessionLost lost -> unheard.remove(lost.session());
      default -> {}
    }
  }

  private void fireAround(EntryPath path, long revision, Verdicts verdicts) {
    fire(Watch.entry(path), revision, verdicts);
    fire(Watch.children(path), revision, verdicts);
    fire(Watch.children(path.parent()), revision, verdicts);
  }

  private void fire(Watch watch, long revision, Verdicts verdicts) {
    List<Long> sessions = watchers.remove(watch);
    if (sessions != null) {
      Due due = new Due(watch, revision, verdicts.sighting());
      for (Long session : sessions) {
        unheard.computeIfAbsent(session, none -> new ArrayDeque<>(1)).add(due);
      }
    }
  }

  private Optional<Due> firstUnheard(long session) {
    return Optional.ofNullable(unheard.get(session)).map(Deque::peek);
  }

  /** Null when nothing is left: most sessions have heard all, and take no room. */
  private static @Nullable Deque<Due> without(Notified heard, Deque<Due> due) {
    due.stream().filter(each -> each.isToldBy(heard)).findFirst().ifPresent(due::remove);
    return due.isEmpty() ? null : due;
  }

  /**
   * @param first the oldest change that the session had yet to hear of
   */
  void heard(Notified heard, Optional<Due> first, NodeId client, Verdicts verdicts) {}

  /**
   * @param first the oldest change that the session has yet to hear of
   */
  void saw(SawRevision saw, Optional<Due> first, NodeId client, Verdicts verdicts) {}
}
