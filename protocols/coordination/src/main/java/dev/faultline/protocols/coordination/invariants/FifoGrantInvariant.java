package dev.faultline.protocols.coordination.invariants;

import static java.util.Objects.requireNonNull;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.CameFirst;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that a client only acquires a lock or leadership if its entry was first in the queue. The
 * entry may have been deleted by the time the client learns this; no recipe can prevent that.
 */
final class FifoGrantInvariant extends DataTreeInvariant {
  /** The entries of each queue; never iterated. */
  private final Map<EntryPath, NavigableMap<EntryPath, Sighting>> queues = new HashMap<>();

  /** By fencing token, the evidence that an entry was never first in its queue; never iterated. */
  private final Map<Long, Sighting> neverFirst = new HashMap<>();

  FifoGrantInvariant(String system) {
    super(
        system + "/granted-in-turn",
        "A client that was never first in the queue holds the lock together with the one that is. Only a fencing token can then stop the second holder.",
        List.of(EntryCreated.class, EntryDeleted.class, CameFirst.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case EntryCreated created when isContender(created.path(), created.owner()) ->
          of(created.path().parent(), created.data() + " in line");
      case EntryDeleted deleted when isContender(deleted.path(), deleted.owner()) ->
          of(deleted.path().parent(), deleted.data() + " gone");
      case CameFirst first -> of(first.line(), node + " first");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> of(EntryPath queue, String value) {
    return Optional.of(new FactAssertion(queue.text(), value));
  }

  private static boolean isContender(EntryPath path, long owner) {
    return owner != 0 && path.isBelow(EntryPath.RECIPES);
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EntryCreated created when isContender(created.path(), created.owner()) ->
          enqueue(created, verdicts.sighting());
      case EntryDeleted deleted when isContender(deleted.path(), deleted.owner()) ->
          dequeue(deleted.path(), verdicts.sighting());
      case CameFirst first -> {
        Sighting why = neverFirst.get(first.token());
        if (why != null) {
          verdicts.violated(
              List.of(why, verdicts.sighting()),
              why.fact() instanceof EntryDeleted
                  ? ViolationMessage.of(
                      "%s acquired %s, although its queue entry was deleted before it reached the head",
                      node, first.line())
                  : ViolationMessage.of(
                      "%s acquired %s, although its entry was not at the head of the queue",
                      node, first.line()));
        }
      }
      default -> {}
    }
  }

  private void enqueue(EntryCreated created, Sighting sighting) {
    NavigableMap<EntryPath, Sighting> queue =
        queues.computeIfAbsent(created.path().parent(), none -> new TreeMap<>());
    if (!queue.isEmpty()) {
      neverFirst.put(created.revision(), sighting);
    }
    queue.put(created.path(), sighting);
  }

  private void dequeue(EntryPath path, Sighting deletion) {
    NavigableMap<EntryPath, Sighting> queue = requireNonNull(queues.get(path.parent()));
    neverFirst.replace(token(requireNonNull(queue.remove(path))), deletion);
    if (queue.isEmpty()) {
      queues.remove(path.parent());
    } else {
      neverFirst.remove(token(queue.firstEntry().getValue()));
    }
  }

  private static long token(Sighting creation) {
    return ((EntryCreated) creation.fact()).revision();
  }
}
