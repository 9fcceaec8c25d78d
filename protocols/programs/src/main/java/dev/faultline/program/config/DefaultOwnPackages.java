package dev.faultline.program.config;

import java.util.List;
import java.util.Set;

/** Derives the packages of the user's own code from the main classes. */
final class DefaultOwnPackages {
  private static final String STAND_INS = "dev.faultline.standin.";

  /** Domains that unrelated projects share, so that two names would include libraries. */
  private static final Set<String> SHARED_DOMAINS =
      Set.of(
          "com.github",
          "com.google",
          "dev.faultline",
          "io.github",
          "io.gitlab",
          "net.sf",
          "net.sourceforge",
          "org.apache",
          "org.codehaus",
          "org.eclipse",
          "org.jboss",
          "org.springframework");

  private DefaultOwnPackages() {}

  static List<String> of(List<String> mainClasses) {
    List<String> domains =
        mainClasses.stream()
            .filter(main -> !main.startsWith(STAND_INS))
            .map(DefaultOwnPackages::domain)
            .distinct()
            .sorted()
            .toList();
    return domains.stream()
        .filter(name -> domains.stream().noneMatch(outer -> name.startsWith(outer + ".")))
        .toList();
  }

  private static String domain(String mainClass) {
    return prefix(mainClass, SHARED_DOMAINS.contains(prefix(mainClass, 2)) ? 3 : 2);
  }

  /** Returns up to this many names of the class's package. */
  private static String prefix(String className, int count) {
    List<String> names = List.of(className.split("\\.", -1));
    return String.join(".", names.subList(0, Math.min(count, names.size() - 1)));
  }
}
