package dev.faultline.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out how code uses the versions of {@link Semantics} and their corrections. */
final class VersionUses {
  private static final Pattern NUMBER_TEST =
      Pattern.compile(
          "(?i:semantics|version)(\\(\\))?\\s*\\.(number|ordinal)\\(\\)\\s*([<>]|[!=]=)"
              + "|\\d\\s*([<>]=?|[!=]=)\\s*[\\w.()]*(?i:semantics|version)(\\(\\))?\\.(number|ordinal)\\("
              + "|\\bSemantics\\.(of|valueOf)\\([\"\\d]");

  private VersionUses() {}

  /** Returns each version that a class other than a correction names, as {@code Class V7}. */
  static List<String> namedOutsideCorrections(JavaClasses classes) {
    return classes.stream()
        .filter(type -> !type.isEquivalentTo(Semantics.class) && !isCorrection(type))
        .flatMap(type -> type.getFieldAccessesFromSelf().stream())
        .filter(access -> access.getTargetOwner().isEquivalentTo(Semantics.class))
        .filter(access -> !access.getName().equals("CURRENT"))
        .map(access -> nameInPackage(access.getOriginOwner()) + " " + access.getName())
        .distinct()
        .toList();
  }

  /** Returns the places in Java source that test a version by an integer, or make one from it. */
  static List<String> numberTests(String source) {
    return NUMBER_TEST.matcher(source).results().map(MatchResult::group).toList();
  }

  /** Returns the corrections that no class but their own enum reads. */
  static List<String> unusedCorrections(JavaClasses classes) {
    return corrections(classes)
        .flatMap(type -> type.getFields().stream())
        .filter(field -> field.reflect().isEnumConstant())
        .filter(field ->
            field.getAccessesToSelf().stream()
                .allMatch(access -> access.getOriginOwner().equals(field.getOwner())))
        .map(JavaField::getName)
        .toList();
  }

  static Stream<JavaClass> corrections(JavaClasses classes) {
    return classes.stream().filter(VersionUses::isCorrection);
  }

  private static boolean isCorrection(JavaClass type) {
    return type.isAssignableTo(Correction.class) && !type.isEquivalentTo(Correction.class);
  }

  /** The table of a {@code switch} over an enum is in a class without a simple name. */
  private static String nameInPackage(JavaClass type) {
    return type.getName().substring(type.getPackageName().length() + 1);
  }
}
