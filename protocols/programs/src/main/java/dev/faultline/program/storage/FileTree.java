package dev.faultline.program.storage;

import dev.faultline.program.wire.FileChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The directories and files that result from a sequence of changes. */
public final class FileTree {

  private final Inode root = new Inode(1, Inode.DIRECTORY | 0755, 0);
  private final SortedMap<Integer, Inode> inodes = new TreeMap<>(Map.of(root.number(), root));
  private int lastNumber = root.number();

  public FileTree(List<FileChange> changes) {
    root.links = 1;
    changes.forEach(this::apply);
  }

  public Inode root() {
    return root;
  }

  /** Returns an inode number that no change has used. */
  public int nextNumber() {
    return lastNumber + 1;
  }

  Collection<Inode> inodes() {
    return inodes.values();
  }

  Optional<Inode> find(int number) {
    return Optional.ofNullable(inodes.get(number));
  }

  /** Applies a change, unless it is to a file that has been deleted or whose creation was lost. */
  public void apply(FileChange change) {
    switch (change) {
      case FileChange.Content content ->
          find(content.inode()).ifPresent(file -> file.apply(content));
      case FileChange.Create create -> {
        lastNumber = Math.max(lastNumber, create.inode());
        link(
            modify(create.parent(), create.epochNanos()),
            create.name(),
            new Inode(create.inode(), create.mode(), create.epochNanos()));
      }
      case FileChange.Link link ->
          link(
              modify(link.parent(), link.epochNanos()),
              link.name(),
              find(link.inode()).orElseThrow());
      case FileChange.Unlink unlink ->
          release(modify(unlink.parent(), unlink.epochNanos()).remove(unlink.name()));
      case FileChange.Rename rename ->
          release(
              modify(rename.newParent(), rename.epochNanos())
                  .put(
                      rename.newName(),
                      Objects.requireNonNull(
                          modify(rename.parent(), rename.epochNanos()).remove(rename.name()))));
      case FileChange.SetAttributes set ->
          find(set.inode())
              .ifPresent(inode -> {
                inode.mode = set.mode();
                inode.modifiedNanos = set.epochNanos();
              });
    }
  }

  /** Updates the time of a directory, and returns its entries. */
  private Map<String, Inode> modify(int number, long epochNanos) {
    Inode directory = find(number).orElseThrow();
    directory.modifiedNanos = epochNanos;
    return directory.children;
  }

  private void link(Map<String, Inode> entries, String name, Inode inode) {
    inode.links++;
    inodes.put(inode.number(), inode);
    release(entries.put(name, inode));
  }

  private void release(@Nullable Inode inode) {
    if (inode != null && --inode.links == 0) {
      inodes.remove(inode.number());
    }
  }

  /** Returns changes that build a copy of this tree. */
  public List<FileChange> snapshot() {
    List<FileChange> changes = new ArrayList<>();
    // The copy must not reuse the number of a deleted file, which may still have unsynced writes.
    if (!inodes.containsKey(lastNumber)) {
      changes.add(new FileChange.Create(root.number(), "", lastNumber, Inode.REGULAR, 0));
      changes.add(new FileChange.Unlink(root.number(), "", 0));
    }
    describe(root, new HashSet<>(), changes);
    return changes;
  }

  private static void describe(Inode inode, Set<Integer> seen, List<FileChange> changes) {
    inode
        .content()
        .extents
        .forEach((offset, extent) ->
            changes.add(
                new FileChange.Write(inode.number(), offset, extent.length(), extent.data(), 0)));
    changes.add(new FileChange.Truncate(inode.number(), inode.content().size(), 0));
    inode.children.forEach((name, child) -> {
      if (seen.add(child.number())) {
        changes.add(new FileChange.Create(inode.number(), name, child.number(), child.mode, 0));
        describe(child, seen, changes);
      } else {
        changes.add(new FileChange.Link(inode.number(), name, child.number(), 0));
      }
    });
    changes.add(new FileChange.SetAttributes(inode.number(), inode.mode, inode.modifiedNanos));
  }
}
