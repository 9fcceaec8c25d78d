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
 * The calls that somebody vouches for: files named {@value #FILE} on the class path of a program
 * say which. Each line begins the name of a method, with its class and package; {@code #} begins a
 * comment.
 */
final class Harmless {
  static final String FILE = "META-INF/faultline/harmless";

  /** Read once for each program, for campaigns ask in every run. */
  private static final ClassValue<List<String>> BY_PROGRAM =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> program) {
          return read(program.getClassLoader());
        }
      };

  private Harmless() {}

  /**
   * Does somebody vouch for what a method calls?
   *
   * @param program a class of the system that is run
   * @param method {@code org.lib.Foo.bar}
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
