package dev.faultline.program.config;

import dev.faultline.program.kernel.AssertionLibraries;
import dev.faultline.program.wire.GuestAssertion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the assertions on class paths, so that those that never run can be listed. Each jar and
 * folder is read once, and only if its class path has an assertion library. It is thread-safe.
 */
public final class AssertionCatalog {
  private static final String SUFFIX = ".class";

  private final Map<List<String>, Boolean> hasLibrary = new ConcurrentHashMap<>();
  private final Map<String, List<GuestAssertion>> byEntry = new ConcurrentHashMap<>();

  /** Returns the assertions with a constant message that any process of a system could reach. */
  public List<GuestAssertion> of(ProcessSpecBuilder specs) {
    ProgramConfig config = specs.config();
    return config.sections().values().stream()
        .map(launch -> specs.classPath(launch.over(config.launch())))
        .filter(classPath -> hasLibrary.computeIfAbsent(classPath, AssertionCatalog::hasLibrary))
        .flatMap(List::stream)
        .distinct()
        .flatMap(entry -> byEntry.computeIfAbsent(entry, AssertionCatalog::scan).stream())
        .distinct()
        .toList();
  }

  private static boolean hasLibrary(List<String> classPath) {
    return new ClassFileReader(classPath).hasAny(AssertionLibraries.ASSERT_CLASSES);
  }

  private static List<GuestAssertion> scan(String entry) {
    Path path = Path.of(entry);
    try {
      return Files.isDirectory(path) ? scanFolder(path) : scanJar(path);
    } catch (IOException | UncheckedIOException unreadable) {
      // The JVM also skips an entry that it cannot open.
      return List.of();
    }
  }

  private static List<GuestAssertion> scanFolder(Path folder) throws IOException {
    List<GuestAssertion> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(each -> each.toString().endsWith(SUFFIX)).sorted().toList()) {
        found.addAll(scanClass(Files.readAllBytes(file)));
      }
    }
    return found;
  }

  private static List<GuestAssertion> scanJar(Path file) throws IOException {
    List<GuestAssertion> found = new ArrayList<>();
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith(SUFFIX)) {
          try (InputStream bytes = jar.getInputStream(entry)) {
            found.addAll(scanClass(bytes.readNBytes((int) entry.getSize())));
          }
        }
      }
    }
    return found;
  }

  /** Parses only the few classes whose constant pool names a library. */
  private static List<GuestAssertion> scanClass(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return AssertionLibraries.ASSERT_CLASSES.stream().anyMatch(text::contains)
        ? AssertionCallFinder.in(bytes)
        : List.of();
  }
}
