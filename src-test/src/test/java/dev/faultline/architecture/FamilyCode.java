package dev.faultline.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The code of protocol families and of programs. */
final class FamilyCode {
  private static final String ROOT = "dev.faultline.";

  private static final Predicate<JavaClass> KIT =
      resideInAnyPackage(
          Stream.of(
                  "client",
                  "detector",
                  "durable",
                  "gossip",
                  "hashing",
                  "kit",
                  "quorum",
                  "replicated")
              .map(name -> ROOT + "protocols." + name + "..")
              .toArray(String[]::new));

  private static final Predicate<JavaClass> PACKAGES =
      resideInAnyPackage(
          ROOT + "protocols..", ROOT + "program..", ROOT + "maelstrom..", ROOT + "family..");

  /**
   * Matches a family's types in the platform's packages. Containers are part of the world model.
   */
  private static final Pattern NAMES =
      Pattern.compile("(Kafka|CallGraph|Paging|TimeToPage|FalseAlert|CallEdge).*");

  private FamilyCode() {}

  static boolean isModuleOfAFamily(Path module) {
    return Stream.of(
            "protocols",
            "scenarios/services",
            "scenarios/programs",
            "scenarios/maelstrom",
            "scenarios/kafka")
        .anyMatch(module::startsWith);
  }

  static boolean includes(JavaClass type) {
    return (PACKAGES.test(type) && !KIT.test(type))
        || (type.getName().startsWith(ROOT) && NAMES.matcher(type.getSimpleName()).matches());
  }

  /** Returns the places in Java source that compare a string with the name of a protocol. */
  static List<String> comparisons(String source, List<String> protocols) {
    String name = "\"(" + String.join("|", protocols) + ")(/[^\"]*)?\"";
    return Pattern.compile("(equals\\(|startsWith\\(|case )" + name + "|" + name + "\\.equals")
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
