package dev.faultline.program.storage;

import dev.faultline.disk.DiskSettings;
import dev.faultline.disk.Volume;
import dev.faultline.program.wire.FileChange;
import dev.faultline.values.Share;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * The files of a node, in the page cache and on the disk.
 *
 * <p>As in ext4, metadata changes become durable in order, and any fsync commits all earlier ones.
 * The content of a file becomes durable only by its own fsync, or by writeback.
 */
public final class FileVolume implements Volume {

  /** A disk writes a sector atomically. */
  private static final int SECTOR_BYTES = 512;

  /** The key of metadata changes in {@link #dirty}; it precedes all inode numbers. */
  private static final int JOURNAL = 0;

  private record Dirty(long sequence, long time, FileChange change) {}

  private final DiskSettings settings;
  private final LongSupplier clock;
  private final FileTree durable = new FileTree(List.of());
  private final SortedMap<Integer, Deque<Dirty>> dirty = new TreeMap<>();
  private final Map<String, String> installed = new HashMap<>();
  private FileTree cached = new FileTree(List.of());
  private long writebackNanos;
  private long lastWriteback;
  private long sequence;

  public FileVolume(DiskSettings settings, LongSupplier clock) {
    this.settings = settings;
    this.clock = clock;
    directory(cached.root(), "tmp");
  }

  /**
   * Prepares the start of a process, and returns its files. A configured file is written, durably,
   * only when it is new or its configuration has changed, because programs rewrite such files.
   */
  public List<FileChange> open(SortedMap<String, String> configured, long writebackNanos) {
    this.writebackNanos = writebackNanos;
    configured.forEach((path, bytes) -> {
      if (!bytes.equals(installed.put(path, bytes))) {
        install(path, bytes);
      }
    });
    return cached.snapshot();
  }

  private void install(String path, String bytes) {
    persist(JOURNAL, each -> true);
    List<String> names = PathNames.split(path);
    Inode parent = cached.root();
    for (String name : names.subList(0, names.size() - 1)) {
      parent = directory(parent, name);
    }
    int file = cached.nextNumber();
    applyDurably(
        new FileChange.Create(parent.number(), names.getLast(), file, Inode.REGULAR | 0644, 0));
    applyDurably(new FileChange.Write(file, 0, bytes.length(), bytes, 0));
  }

  private Inode directory(Inode parent, String name) {
    Inode existing = parent.child(name);
    if (existing == null || !existing.isDirectory()) {
      applyDurably(
          new FileChange.Create(
              parent.number(), name, cached.nextNumber(), Inode.DIRECTORY | 0755, 0));
    }
    return Objects.requireNonNull(parent.child(name));
  }

  private void applyDurably(FileChange change) {
    cached.apply(change);
    durable.apply(change);
  }

  public void write(FileChange change) {
    long now = clock.getAsLong();
    cached.apply(change);
    dirty
        .computeIfAbsent(
            change instanceof FileChange.Content content ? content.inode() : JOURNAL,
            first -> new ArrayDeque<>())
        .add(new Dirty(++sequence, now, change));
    if (now - lastWriteback > writebackNanos) {
      writeBack();
    }
  }

  /** Writeback shows only in a fault, so it needs no timer; doing it earlier just frees memory. */
  private void writeBack() {
    lastWriteback = clock.getAsLong();
    for (int key : List.copyOf(dirty.keySet())) {
      persist(key, each -> lastWriteback - each.time() >= writebackNanos);
    }
  }

  /** An fsync, which covers the writes that precede it. */
  public final class Sync {
    private final int inode;
    private final long covered = sequence;

    private Sync(int inode) {
      this.inode = inode;
    }

    public void succeed() {
      persist(JOURNAL, this::covers);
      persist(inode, this::covers);
    }

    /**
     * As in Linux, the pages stay in the cache but count as clean, so no later fsync writes them.
     */
    public void fail() {
      writeBack();
      take(inode, this::covers);
    }

    private boolean covers(Dirty write) {
      return write.sequence() <= covered;
    }
  }

  public Sync beginSync(int inode) {
    return new Sync(inode);
  }

  private void persist(int key, Predicate<Dirty> isDue) {
    take(key, isDue).forEach(durable::apply);
  }

  private List<FileChange> take(int key, Predicate<Dirty> isDue) {
    List<FileChange> taken = new ArrayList<>();
    dirty.computeIfPresent(
        key,
        (same, queue) -> {
          while (!queue.isEmpty() && isDue.test(queue.element())) {
            taken.add(queue.remove().change());
          }
          return queue.isEmpty() ? null : queue;
        });
    return taken;
  }

  @Override
  public int crash(RandomGenerator random) {
    writeBack();
    int lost = 0;
    for (int key : List.copyOf(dirty.keySet())) {
      List<FileChange> changes = take(key, each -> true);
      if (settings.holes() && key != JOURNAL) {
        for (FileChange change : changes) {
          lost += persistRandomPrefix(List.of(change), random);
        }
      } else {
        lost += persistRandomPrefix(changes, random);
      }
    }
    cached = new FileTree(durable.snapshot());
    return lost;
  }

  /** Returns how many of the changes are lost or torn. */
  private int persistRandomPrefix(List<FileChange> changes, RandomGenerator random) {
    int survivors = random.nextInt(changes.size() + 1);
    changes.subList(0, survivors).forEach(durable::apply);
    if (survivors < changes.size()
        && changes.get(survivors) instanceof FileChange.Write write
        && random.nextDouble() < settings.damage().value()) {
      tear(write, random);
    }
    return changes.size() - survivors;
  }

  /** Persists a write up to one of the sector boundaries inside it. */
  private void tear(FileChange.Write write, RandomGenerator random) {
    long first = write.offset() / SECTOR_BYTES + 1;
    long last = (write.offset() + write.length() - 1) / SECTOR_BYTES;
    if (first <= last) {
      int length = (int) (random.nextLong(first, last + 1) * SECTOR_BYTES - write.offset());
      durable.apply(
          new FileChange.Write(
              write.inode(),
              write.offset(),
              length,
              write.data().substring(0, Math.min(length, write.data().length())),
              write.epochNanos()));
    }
  }

  /** Flips a bit in a share of the sectors that have data. Configured files are not data. */
  @Override
  public boolean rot(Share share, RandomGenerator random) {
    writeBack();
    boolean damagedAny = false;
    for (Inode file : durable.inodes()) {
      if (file.modifiedNanos != 0) {
        for (long sector : sectorsOf(file.content())) {
          if (random.nextDouble() < share.value()) {
            long start = sector * SECTOR_BYTES;
            flip(
                file,
                random.nextLong(start, Math.min(start + SECTOR_BYTES, file.content().size())),
                1 << random.nextInt(Byte.SIZE));
            damagedAny = true;
          }
        }
      }
    }
    return damagedAny;
  }

  private static long[] sectorsOf(SparseBytes content) {
    return content.extents.entrySet().stream()
        .flatMapToLong(extent ->
            LongStream.rangeClosed(
                extent.getKey() / SECTOR_BYTES,
                (extent.getKey() + extent.getValue().length() - 1) / SECTOR_BYTES))
        .distinct()
        .toArray();
  }

  private void flip(Inode file, long offset, int mask) {
    int original = byteAt(file, offset);
    String flipped = Character.toString(original ^ mask);
    file.content().write(offset, 1, flipped);
    cached
        .find(file.number())
        .filter(copy -> byteAt(copy, offset) == original)
        .ifPresent(copy -> copy.content().write(offset, 1, flipped));
  }

  private static int byteAt(Inode file, long offset) {
    ByteBuffer one = ByteBuffer.allocate(1);
    return file.content().read(offset, one) == 1 ? Byte.toUnsignedInt(one.get(0)) : -1;
  }
}
