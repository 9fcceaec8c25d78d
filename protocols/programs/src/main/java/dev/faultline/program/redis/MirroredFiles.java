package dev.faultline.program.redis;

import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.storage.FileTree;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.wire.FileChange;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ties a real folder to one of the same name on the simulated disk. It starts as a copy of that,
 * and reports what the server has changed since.
 *
 * <p>Redis only appends to its files and truncates them, so their sizes say what has changed.
 */
final class MirroredFiles implements Closeable {
  /** Redis overwrites what a crash has left under such a name, and never reads it. */
  static final String TEMPORARY_PREFIX = "temp-";

  private final Path root;
  private final int parentOfRoot;

  /** By real inode number. */
  private final Map<Long, Entry> entries = new LinkedHashMap<>();

  private int nextInode;

  /** A file or folder. A file stays open, so that no other gets its real inode number. */
  private static final class Entry {
    private final int inode;
    private final @Nullable RandomAccessFile content;
    private Path path;
    private long size;

    Entry(int inode, Path path, long size) throws IOException {
      this.inode = inode;
      this.content = Files.isDirectory(path) ? null : new RandomAccessFile(path.toFile(), "r");
      this.path = path;
      this.size = size;
    }

    void close() throws IOException {
      if (content != null) {
        content.close();
      }
    }
  }

  MirroredFiles(Path root, List<FileChange> disk) throws IOException {
    FileTree tree = new FileTree(disk);
    this.root = root;
    this.parentOfRoot = tree.root().number();
    this.nextInode = tree.nextNumber();
    Inode stored = tree.root().child(name(root));
    if (stored == null) {
      ServerUser.give(Files.createDirectory(root));
    } else {
      restore(stored, root);
    }
  }

  private void restore(Inode stored, Path path) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(stored.content().size()));
    stored.content().read(0, bytes);
    ServerUser.give(
        stored.isDirectory() ? Files.createDirectory(path) : Files.write(path, bytes.array()));
    entries.put(realInode(path), new Entry(stored.number(), path, bytes.capacity()));
    for (String name : stored.names()) {
      if (!name.startsWith(TEMPORARY_PREFIX)) {
        restore(Objects.requireNonNull(stored.child(name)), path.resolve(name));
      }
    }
  }

  /** Returns what has changed since the last call. The server must be waiting. */
  List<FileChange> takeChanges(long now) throws IOException {
    List<Path> paths;
    try (Stream<Path> all = Files.walk(root)) {
      paths = all.sorted().toList();
    }
    List<FileChange> changes = new ArrayList<>();
    Map<Long, Entry> deleted = new LinkedHashMap<>(entries);
    for (Path path : paths) {
      long real = realInode(path);
      Entry entry = deleted.remove(real);
      if (entry == null) {
        entry = new Entry(nextInode++, path, 0);
        entries.put(real, entry);
        int mode = entry.content == null ? Inode.DIRECTORY | 0755 : Inode.REGULAR | 0644;
        changes.add(new FileChange.Create(parent(path), name(path), entry.inode, mode, now));
      } else if (!entry.path.equals(path)) {
        changes.add(
            new FileChange.Rename(
                parent(entry.path), name(entry.path), parent(path), name(path), now));
        entry.path = path;
      }
      addContent(entry, changes, now);
    }
    for (Entry entry : deleted.values()) {
      if (!paths.contains(entry.path)) {
        changes.add(new FileChange.Unlink(parent(entry.path), name(entry.path), now));
      }
      entry.close();
    }
    entries.keySet().removeAll(deleted.keySet());
    return changes;
  }

  private static void addContent(Entry entry, List<FileChange> changes, long now)
      throws IOException {
    if (entry.content == null) {
      return;
    }
    long size = entry.content.length();
    if (size < entry.size) {
      changes.add(new FileChange.Truncate(entry.inode, size, now));
    } else if (size > entry.size) {
      byte[] bytes = new byte[Math.toIntExact(size - entry.size)];
      entry.content.seek(entry.size);
      entry.content.readFully(bytes);
      String data = new String(bytes, StandardCharsets.ISO_8859_1);
      changes.add(new FileChange.Write(entry.inode, entry.size, bytes.length, data, now));
    }
    entry.size = size;
  }

  OptionalInt simulatedInode(long realInode) {
    Entry entry = entries.get(realInode);
    return entry == null ? OptionalInt.empty() : OptionalInt.of(entry.inode);
  }

  private int parent(Path path) throws IOException {
    return path.equals(root)
        ? parentOfRoot
        : simulatedInode(realInode(path.resolveSibling(""))).orElseThrow();
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static long realInode(Path path) throws IOException {
    return (Long) Files.getAttribute(path, "unix:ino");
  }

  @Override
  public void close() throws IOException {
    for (Entry entry : entries.values()) {
      entry.close();
    }
    entries.clear();
  }
}
