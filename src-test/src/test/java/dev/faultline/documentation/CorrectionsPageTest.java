package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks {@code docs/reference/corrections.md} and its source, the modules' enums of {@link
 * Correction}s. {@code -Dfaultline.docs.update=true} regenerates the page.
 */
class CorrectionsPageTest {
  private static final String SUFFIX = "Correction";
  private static final String INTRODUCTION =
      """
      # Corrections by version

      <!-- Generated from the enums of corrections by CorrectionsPageTest. -->

      Each entry says what happens from that version of [`semantics`](semantics.md) on. The names are those of the constants in the source code.
      """;

  @Test
  void thePageIsUpToDate() throws Exception {
    List<Class<? extends Correction>> enums = enums();
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (Semantics version : List.of(Semantics.values()).reversed()) {
      if (version != Semantics.V1) {
        page.append("\n## Version ").append(version.number()).append('\n');
        enums.forEach(type -> page.append(section(type, version)));
      }
    }
    GeneratedPages.assertContent(
        Page.ROOT.resolve("docs/reference/corrections.md"), page.toString());
  }

  @Test
  void eachCorrectionIsOneSentence() throws Exception {
    assertThat(all())
        .map(Correction::description)
        .doesNotHaveDuplicates()
        .allSatisfy(sentence -> assertThat(sentence).endsWith(".").doesNotContain(". "));
  }

  @Test
  void everyVersionButTheFirstHasACorrection() throws Exception {
    List<Semantics> versions = List.of(Semantics.values());
    assertThat(all())
        .map(Correction::since)
        .hasSameElementsAs(versions.subList(1, versions.size()));
  }

  private static String section(Class<? extends Correction> type, Semantics version) {
    List<String> entries =
        Stream.of(type.getEnumConstants())
            .filter(correction -> correction.since() == version)
            .map(correction -> "- %s `%s`\n".formatted(correction.description(), correction))
            .toList();
    String area = type.getSimpleName().replace(SUFFIX, "");
    return entries.isEmpty() ? "" : "\n**" + area + "**\n\n" + String.join("", entries);
  }

  private static List<Correction> all() throws IOException, ClassNotFoundException {
    return enums().stream()
        .<Correction>flatMap(type -> Stream.of(type.getEnumConstants()))
        .toList();
  }

  /** Finds them by their names, which {@code ArchitectureTest} enforces, in the modules' order. */
  private static List<Class<? extends Correction>> enums()
      throws IOException, ClassNotFoundException {
    List<Class<? extends Correction>> enums = new ArrayList<>();
    for (Path module : Modules.ofProduct()) {
      List<Class<? extends Correction>> own = enumsIn(Page.ROOT.resolve(module + "/src/main/java"));
      assertThat(own).as("enums of corrections in %s", module).hasSizeLessThan(2);
      enums.addAll(own);
    }
    return enums;
  }

  private static List<Class<? extends Correction>> enumsIn(Path sources)
      throws IOException, ClassNotFoundException {
    List<Class<? extends Correction>> enums = new ArrayList<>();
    try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
      for (Path file : files.filter(each -> each.toString().endsWith(SUFFIX + ".java")).toList()) {
        String name = sources.relativize(file).toString().replace(".java", "");
        Class<?> type = Class.forName(name.replace(File.separatorChar, '.'));
        if (type.isEnum() && Correction.class.isAssignableFrom(type)) {
          enums.add(type.asSubclass(Correction.class));
        }
      }
    }
    return enums;
  }
}
