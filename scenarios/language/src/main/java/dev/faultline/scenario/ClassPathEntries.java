package dev.faultline.scenario;

import java.io.File;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits the value of {@code --classpath}. */
public final class ClassPathEntries {

  private ClassPathEntries() {}

  /**
   * Returns the entries, with {@code DIR/*} replaced by the jars in that folder, sorted by name.
   */
  public static Stream<String> of(String classPath) {
    return Stream.of(classPath.split(Pattern.quote(File.pathSeparator), -1))
        .flatMap(ClassPathEntries::expand);
  }

  private static Stream<String> expand(String entry) {
    if (!new File(entry).getName().equals("*")) {
      return Stream.of(entry);
    }
    String prefix = entry.substring(0, entry.length() - 1);
    String[] jars = new File(prefix + ".").list((folder, name) -> name.endsWith(".jar"));
    if (jars == null || jars.length == 0) {
      throw new ScenarioException("--classpath: no jar matches '" + entry + "'");
    }
    return Stream.of(jars).sorted().map(name -> prefix + name);
  }
}
