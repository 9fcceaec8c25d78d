package dev.faultline.cli.command.reference;

import java.util.Locale;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/**
 * What a new protocol is called in Java.
 *
 * @param packageName its package
 * @param className its class, in that package
 */
record JavaNames(String packageName, String className) {
  private static final String SUFFIX = "protocol";

  /**
   * Those of a protocol's name; a word is added where the plain one would not compile.
   *
   * @param name words in lower case, joined with '-'
   * @param source the text that the class begins with: what it names must not be hidden
   */
  static JavaNames of(String name, String source) {
    String packageName = name.replace("-", "");
    if (SourceVersion.isKeyword(packageName) || packageName.equals("java")) {
      packageName += SUFFIX;
    }
    String className = inCamelCase(name);
    if (Pattern.compile("\\b" + className + "\\b").matcher(source).find()) {
      className += capitalized(SUFFIX);
    }
    return new JavaNames(packageName, className);
  }

  private static String inCamelCase(String name) {
    StringBuilder camel = new StringBuilder();
    for (String word : name.split("-", -1)) {
      camel.append(capitalized(word));
    }
    return camel.toString();
  }

  private static String capitalized(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
