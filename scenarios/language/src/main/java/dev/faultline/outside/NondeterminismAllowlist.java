package dev.faultline.outside;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The allowlist of methods that may make nondeterministic calls, read from class-path files named
 * {@value #FILE}. Each line is a prefix of a qualified method name; {@code #} begins a comment.
 */
final class NondeterminismAllowlist {
  static final String FILE = "META-INF/faultline/harmless";

  /** Caches the allowlist of each system under test, because every run queries it. */
  private static final ClassValue<List<String>> BY_PROGRAM =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> program) {
          return read(program.getClassLoader());
        }
      };

  private NondeterminismAllowlist() {}

  /**
   * Returns whether a method is on the allowlist.
   *
   * @param program a class of the system under test
   * @param method a qualified name such as {@code org.lib.Foo.bar}
   */
  static boolean covers(Class<?> program, String method) {
    return BY_PROGRAM.get(program).stream().anyMatch(method::startsWith);
  }

  private static List<String> read(ClassLoader classPath) {
    List<String> methods = new ArrayList<>();
    try {
      for (URL file : Collections.list(classPath.getResources(FILE))) {
        try (InputStream bytes = file.openStream()) {
          new String(bytes.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .map(line -> line.replaceFirst("#.*", "").strip())
              .filter(line -> !line.isEmpty())
              .forEach(methods::add);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.copyOf(methods);
  }
}
