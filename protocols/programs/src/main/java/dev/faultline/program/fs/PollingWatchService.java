package dev.faultline.program.fs;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.Watchable;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the watched directories with their last listings while a thread waits for a key. */
final class PollingWatchService implements WatchService {

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Event(Kind<Path> kind, Path context) implements WatchEvent<Path> {
    @Override
    public int count() {
      return 1;
    }
  }

  /** What identifies the content of an entry. That of a directory does not count. */
  private record Version(Object fileKey, long size, FileTime modified) {}

  private final Map<Path, Key> keys = new LinkedHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  private final class Key implements WatchKey {
    private final Path directory;
    private SortedMap<Path, Version> entries;
    private List<WatchEvent.Kind<?>> kinds = List.of();
    private List<WatchEvent<?>> events = new ArrayList<>();
    private boolean isSignalled;

    Key(Path directory) throws IOException {
      this.directory = directory;
      this.entries = list(directory);
    }

    /** Returns whether the key has just become signalled. */
    boolean signal() {
      if (isSignalled) {
        return false;
      }
      SortedMap<Path, Version> before = entries;
      try {
        entries = list(directory);
      } catch (IOException deleted) {
        entries = new TreeMap<>();
        cancel();
      }
      before.keySet().stream()
          .filter(name -> !entries.containsKey(name))
          .forEach(name -> add(ENTRY_DELETE, name));
      entries.forEach((name, version) -> compare(name, before.get(name), version));
      isSignalled = !events.isEmpty() || !isValid();
      return isSignalled;
    }

    /**
     * A listing does not tell whether a new file was moved here or written, so both are reported.
     */
    private void compare(Path name, @Nullable Version before, Version now) {
      boolean isNew = before == null || !before.fileKey().equals(now.fileKey());
      if (isNew) {
        add(ENTRY_CREATE, name);
      }
      if (isNew ? now.size() > 0 : !now.equals(before)) {
        add(ENTRY_MODIFY, name);
      }
    }

    private void add(WatchEvent.Kind<Path> kind, Path name) {
      if (kinds.contains(kind)) {
        events.add(new Event(kind, name));
      }
    }

    @Override
    public List<WatchEvent<?>> pollEvents() {
      List<WatchEvent<?>> taken = events;
      events = new ArrayList<>();
      return taken;
    }

    @Override
    public boolean reset() {
      isSignalled = false;
      return isValid();
    }

    @Override
    public boolean isValid() {
      return equals(keys.get(directory));
    }

    @Override
    public void cancel() {
      keys.remove(directory, this);
    }

    @Override
    public Watchable watchable() {
      return directory;
    }
  }

  private static SortedMap<Path, Version> list(Path directory) throws IOException {
    SortedMap<Path, Version> entries = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        entries.put(
            file.getFileName(),
            found.isDirectory()
                ? new Version(found.fileKey(), 0, FileTime.fromMillis(0))
                : new Version(found.fileKey(), found.size(), found.lastModifiedTime()));
      }
    }
    return entries;
  }

  WatchKey register(Path directory, List<WatchEvent.Kind<?>> kinds) throws IOException {
    requireOpen();
    Key key = keys.containsKey(directory) ? keys.get(directory) : new Key(directory);
    key.kinds = kinds;
    keys.put(directory, key);
    return key;
  }

  @Override
  public @Nullable WatchKey poll() {
    requireOpen();
    return List.copyOf(keys.values()).stream().filter(Key::signal).findFirst().orElse(null);
  }

  @Override
  public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
    WatchKey key = poll();
    for (long left = unit.toNanos(timeout); key == null && left > 0; left -= PERIOD_NANOS) {
      key = closed.await(Math.min(left, PERIOD_NANOS), TimeUnit.NANOSECONDS) ? null : poll();
      requireOpen();
    }
    return key;
  }

  @Override
  public WatchKey take() throws InterruptedException {
    return Objects.requireNonNull(poll(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
  }

  @Override
  public void close() {
    keys.clear();
    closed.countDown();
  }

  private void requireOpen() {
    if (closed.getCount() == 0) {
      throw new ClosedWatchServiceException();
    }
  }
}
