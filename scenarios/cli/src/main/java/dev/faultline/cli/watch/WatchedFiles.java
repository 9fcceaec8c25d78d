package dev.faultline.cli.watch;

import dev.faultline.scenario.ClassPathEntries;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * The inputs of a command, each with its state from before the command read it.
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

  private final List<Path> outputs;
  private final Map<Path, FileSnapshot> snapshots = new ConcurrentHashMap<>();

  /** Creates an empty set that ignores what the command writes to these files and folders. */
  WatchedFiles(List<Path> outputs) {
    this.outputs = outputs.stream().map(WatchedFiles::absolute).toList();
  }

  /** Adds a file, a folder or {@code DIR/*}, and the libraries that manifests name. */
  void add(Path input) {
    FileSnapshot snapshot = take(absolute(input));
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
    for (String entry : classPath.split(Pattern.quote(File.pathSeparator), -1)) {
      try {
        // Windows has no path with a wildcard, so there the whole folder is watched.
        add(Path.of(File.separatorChar == '/' ? entry : entry.replaceFirst("\\*$", "")));
      } catch (InvalidPathException e) {
        // The command reports it.
      }
    }
  }

  private FileSnapshot take(Path input) {
    return snapshots.computeIfAbsent(input, path -> FileSnapshot.of(path, outputs));
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** Returns the number of files that exist. */
  int count() {
    return (int)
        snapshots.values().stream().flatMap(each -> each.files().stream()).distinct().count();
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
              : MIN_INTERVAL);
    }
    return List.of();
  }

  /** Returns the files that have changed since the previous poll. */
  List<Path> poll() {
    Set<Path> changed = new TreeSet<>();
    for (Map.Entry<Path, FileSnapshot> entry : snapshots.entrySet()) {
      FileSnapshot now = entry.getValue().refreshed();
      changed.addAll(now.differingFrom(entry.getValue()));
      entry.setValue(now);
    }
    return List.copyOf(changed);
  }
}
