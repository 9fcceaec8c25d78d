package dev.faultline.cli.command.reference;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** The Java package and class name of a generated protocol. */
record GeneratedClassNames(String packageName, String className) {
  private static final String SUFFIX = "protocol";

  /**
   * Derives the names from a protocol name, with a suffix if they would not compile.
   *
   * @param name words in lower case, joined with '-'
   * @param source the template, whose type names the new class must not shadow
   */
  static GeneratedClassNames of(String name, String source) {
    String packageName = name.replace("-", "");
    if (SourceVersion.isKeyword(packageName) || packageName.equals("java")) {
      packageName += SUFFIX;
    }
    String className =
        Stream.of(name.split("-", -1))
            .map(GeneratedClassNames::capitalized)
            .collect(Collectors.joining());
    if (Pattern.compile("\\b" + className + "\\b").matcher(source).find()) {
      className += capitalized(SUFFIX);
    }
    return new GeneratedClassNames(packageName, className);
  }

  private static String capitalized(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
