package dev.faultline.protocols.coordination.invariants;

import static java.util.Objects.requireNonNull;

import dev.faultline.check.Claim;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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
 * Who takes itself for the holder had an entry that was first in line. It may be gone by the time
 * that the client hears so; no recipe can help that.
 */
final class GrantedInTurn extends TreeRule {
  /** By line, those who stand in it; looked up only. */
  private final Map<EntryPath, NavigableMap<EntryPath, Sighting>> lines = new HashMap<>();

  /** By token, why an entry has not been first so far; looked up only. */
  private final Map<Long, Sighting> behind = new HashMap<>();

  GrantedInTurn(String system) {
    super(
        system + "/granted-in-turn",
        "A client that never was first in line holds beside the one that is. Then two do the work of one, and only a fence can stop the second.",
        List.of(EntryCreated.class, EntryDeleted.class, CameFirst.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case EntryCreated created when isContender(created.path(), created.owner()) ->
          of(created.path().parent(), created.data() + " in line");
      case EntryDeleted deleted when isContender(deleted.path(), deleted.owner()) ->
          of(deleted.path().parent(), deleted.data() + " gone");
      case CameFirst first -> of(first.line(), node + " first");
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> of(EntryPath line, String value) {
    return Optional.of(new Claim(line.text(), value));
  }

  private static boolean isContender(EntryPath path, long owner) {
    return owner != 0 && path.isBelow(EntryPath.RECIPES);
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EntryCreated created when isContender(created.path(), created.owner()) ->
          lineUp(created, verdicts.sighting());
      case EntryDeleted deleted when isContender(deleted.path(), deleted.owner()) ->
          goes(deleted.path(), verdicts.sighting());
      case CameFirst first -> {
        Sighting why = behind.get(first.token());
        if (why != null) {
          verdicts.violated(
              List.of(why, verdicts.sighting()),
              "%s took its turn at %s, though its entry %s",
              node,
              first.line(),
              why.fact() instanceof EntryDeleted
                  ? "was gone before it came first"
                  : "was not first");
        }
      }
      default -> {}
    }
  }

  private void lineUp(EntryCreated created, Sighting sighting) {
    NavigableMap<EntryPath, Sighting> line =
        lines.computeIfAbsent(created.path().parent(), none -> new TreeMap<>());
    if (!line.isEmpty()) {
      behind.put(created.revision(), sighting);
    }
    line.put(created.path(), sighting);
  }

  private void goes(EntryPath path, Sighting deletion) {
    NavigableMap<EntryPath, Sighting> line = requireNonNull(lines.get(path.parent()));
    behind.replace(token(requireNonNull(line.remove(path))), deletion);
    if (line.isEmpty()) {
      lines.remove(path.parent());
    } else {
      behind.remove(token(line.firstEntry().getValue()));
    }
  }

  private static long token(Sighting creation) {
    return ((EntryCreated) creation.fact()).revision();
  }
}
