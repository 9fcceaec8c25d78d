package dev.faultline.cli.watch;

import dev.faultline.scenario.ClassPathEntries;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The inputs of the runs of a command, each with its state from before it was read.
 *
 * <p>They are polled: the JDK's {@code WatchService} takes seconds on macOS, and misses changes on
 * network file systems and on some mounts of containers.
 */
final class WatchedFiles {
  private static final Duration MIN_INTERVAL = Duration.ofMillis(20);

  /**
   * The interval as a multiple of the time that polling takes, which bounds its share of a core.
   */
  private static final int IDLE_FACTOR = 20;

  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  /** The time between two class files of one compilation. */
  private static final Duration COMPILER_PAUSE = Duration.ofMillis(100);

  private final List<Path> outputs;
  private final Map<Path, FileSnapshot> snapshots = new ConcurrentHashMap<>();

  /** The inputs of the current run, as they were when it added them. Only these start another. */
  private final Map<Path, FileSnapshot> current = new ConcurrentHashMap<>();

  /** Creates an empty set that ignores what the command writes to these files and folders. */
  WatchedFiles(List<Path> outputs) {
    this.outputs = outputs.stream().map(WatchedFiles::absolute).toList();
  }

  /** Adds a file, a folder or {@code DIR/*}, and the libraries that manifests name. */
  void add(Path input) {
    Path path = absolute(input);
    if (path.toFile().isFile() && path.toFile().length() == 0) {
      // Polls ignore the truncation of a save in place, but this run reads the empty file.
      snapshots.remove(path);
    } else if (current.containsKey(path)) {
      return;
    }
    FileSnapshot snapshot = take(path);
    List<String> jars =
        snapshot.files().stream()
            .map(Path::toString)
            .filter(name -> name.endsWith(".jar"))
            .toList();
    ClassPathEntries.withLibraries(jars).stream()
        .filter(library -> !snapshot.files().contains(library))
        .forEach(this::take);
  }

  void addClassPath(String classPath) {
    for (String entry : ClassPathEntries.asWritten(classPath)) {
      try {
        // Windows has no path with a wildcard, so there the whole folder is watched.
        add(Path.of(File.separatorChar == '/' ? entry : entry.replaceFirst("\\*$", "")));
      } catch (InvalidPathException e) {
        // The command reports it.
      }
    }
  }

  private FileSnapshot take(Path input) {
    FileSnapshot snapshot =
        snapshots.computeIfAbsent(input, path -> FileSnapshot.of(path, outputsBelow(path)));
    current.put(input, snapshot);
    return snapshot;
  }

  /** Returns the outputs as paths below a folder, even if a symbolic link leads to either. */
  private List<Path> outputsBelow(Path folder) {
    Path real = real(folder);
    return outputs.stream()
        .map(WatchedFiles::real)
        .filter(output -> output.startsWith(real))
        .map(output -> folder.resolve(real.relativize(output)))
        .toList();
  }

  /** Returns the normal form of a path. It keeps symbolic links, which may be redirected. */
  static Path absolute(Path path) {
    Path whole = path.toAbsolutePath();
    Path result = Objects.requireNonNull(whole.getRoot());
    for (Path name : whole) {
      // After a link, ".." is the parent of the link's target.
      result = (name.toString().equals("..") ? real(result) : result).resolve(name).normalize();
    }
    return result;
  }

  /** Resolves the symbolic links in the part of an absolute path that exists. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      Path parent = path.getParent();
      return parent == null ? path : real(parent).resolve(parent.relativize(path));
    }
  }

  /**
   * Prepares for another run, which adds its inputs again.
   *
   * @return the files that have changed since they were last polled, including those that only
   *     earlier runs have read
   */
  List<Path> startRun() {
    current.clear();
    return poll(snapshots.keySet());
  }

  /**
   * Lets each file that was saved during the current run count as changed. Its content may be the
   * same as before, although the run has read it while it was empty or incomplete.
   */
  void distrustSavedFiles() {
    current.forEach((input, before) -> {
      if (before.isRewritten()) {
        snapshots.put(input, before.blank());
      }
    });
  }

  /** Forgets the inputs of earlier runs. */
  void forgetEarlier() {
    snapshots.keySet().retainAll(current.keySet());
  }

  /** Returns the number of the current run's files that exist. */
  int count() {
    return (int)
        snapshots.entrySet().stream()
            .filter(each -> current.containsKey(each.getKey()))
            .flatMap(each -> each.getValue().files().stream())
            .distinct()
            .count();
  }

  /**
   * Waits until files have changed and then stay the same for one interval, since editors and
   * compilers write in several steps.
   *
   * @param onFirstChange is called without that delay
   * @return the changed files, sorted; none if {@code stopped} returned true
   */
  List<Path> awaitChange(BooleanSupplier stopped, Runnable onFirstChange)
      throws InterruptedException {
    Set<Path> changed = new TreeSet<>();
    while (!stopped.getAsBoolean()) {
      long start = System.nanoTime();
      List<Path> found = poll();
      long interval = IDLE_FACTOR * (System.nanoTime() - start);
      if (found.isEmpty() && !changed.isEmpty()) {
        return List.copyOf(changed);
      }
      if (!found.isEmpty() && changed.isEmpty()) {
        onFirstChange.run();
      }
      changed.addAll(found);
      Thread.sleep(
          changed.isEmpty()
              ? Duration.ofNanos(
                  Math.clamp(interval, MIN_INTERVAL.toNanos(), MAX_INTERVAL.toNanos()))
              : quietTime(changed));
    }
    return List.of();
  }

  private static Duration quietTime(Set<Path> changed) {
    return changed.stream().anyMatch(file -> file.toString().endsWith(".class"))
        ? COMPILER_PAUSE
        : MIN_INTERVAL;
  }

  /** Returns the files of the current run that have changed since the previous poll. */
  List<Path> poll() {
    return poll(current.keySet());
  }

  private List<Path> poll(Set<Path> inputs) {
    Set<Path> changed = new TreeSet<>();
    for (Map.Entry<Path, FileSnapshot> entry : Map.copyOf(snapshots).entrySet()) {
      if (inputs.contains(entry.getKey())) {
        FileSnapshot now = entry.getValue().refreshed();
        changed.addAll(now.differingFrom(entry.getValue()));
        // The command may have replaced the snapshot in the meantime.
        snapshots.replace(entry.getKey(), entry.getValue(), now);
      }
    }
    return List.copyOf(changed);
  }
}
