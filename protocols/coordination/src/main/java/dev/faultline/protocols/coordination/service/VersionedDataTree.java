package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Child;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The tree at every revision so far. It shares no logic with the servers that it checks. */
final class VersionedDataTree {
  record Entry(String data, long version, boolean isEphemeral) {}

  /** What has happened at one path. */
  private static final class PathHistory {
    private final NavigableMap<Long, Optional<Entry>> versions = new TreeMap<>();
    private final Set<EntryPath> children = new TreeSet<>();
    private final NavigableMap<Long, EntryPath> childChanges = new TreeMap<>();
  }

  private final PreloadedZnodes preloaded;

  /** Never iterated. */
  private final Map<EntryPath, PathHistory> paths = new HashMap<>();

  /** Shared by all paths that are only read. */
  private final PathHistory unchanged = new PathHistory();

  private int latest;

  VersionedDataTree(PreloadedZnodes preloaded) {
    this.preloaded = preloaded;
  }

  int latestRevision() {
    return latest;
  }

  /** Applies the change with the next revision. */
  void apply(Step step) {
    latest++;
    switch (step) {
      case EntryCreated created ->
          put(created.path(), Optional.of(new Entry(created.data(), 0, created.owner() != 0)));
      case EntryChanged changed ->
          put(
              changed.path(),
              get(changed.path(), latest)
                  .map(old -> new Entry(changed.data(), old.version() + 1, old.isEphemeral())));
      case EntryDeleted deleted -> put(deleted.path(), Optional.empty());
      default -> {}
    }
  }

  private void put(EntryPath path, Optional<Entry> entry) {
    forUpdate(path).versions.put((long) latest, entry);
    PathHistory parent = forUpdate(path.parent());
    parent.childChanges.put((long) latest, path);
    if (entry.isPresent()) {
      parent.children.add(path);
    } else {
      parent.children.remove(path);
    }
  }

  private PathHistory at(EntryPath path) {
    return paths.getOrDefault(path, unchanged);
  }

  private PathHistory forUpdate(EntryPath path) {
    return paths.computeIfAbsent(path, absent -> new PathHistory());
  }

  Optional<Entry> get(EntryPath path, long revision) {
    Map.Entry<Long, Optional<Entry>> version = at(path).versions.floorEntry(revision);
    if (version != null) {
      return version.getValue();
    }
    return path.isRoot() || preloaded.contains(path)
        ? Optional.of(new Entry("", 0, false))
        : Optional.empty();
  }

  List<Child> children(EntryPath path, long revision) {
    Set<EntryPath> candidates = new TreeSet<>(at(path).children);
    candidates.addAll(at(path).childChanges.tailMap(revision, false).values());
    if (path.isRoot()) {
      preloaded.paths().forEach(candidates::add);
    }
    return candidates.stream()
        .flatMap(child ->
            get(child, revision).map(entry -> new Child(child.name(), entry.data())).stream())
        .toList();
  }

  /** Returns the next revision that changes the entry or a child, or {@link Long#MAX_VALUE}. */
  long nextChange(EntryPath path, long after) {
    PathHistory history = at(path);
    return Math.min(
        Objects.requireNonNullElse(history.versions.higherKey(after), Long.MAX_VALUE),
        Objects.requireNonNullElse(history.childChanges.higherKey(after), Long.MAX_VALUE));
  }
}
