package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.StoredDiagnostic;
import dev.faultline.scenario.Protocols;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks the list in {@code docs/reference/diagnostic-ids.md} and its source, the constants of type
 * {@link DiagnosticType}. {@code -Dfaultline.docs.update=true} regenerates the page.
 */
class DiagnosticsPageTest {
  private static final Pattern CONSTANT = Pattern.compile("static final DiagnosticType (\\w+)");
  private static final String INTRODUCTION =
      """
      # Ids of diagnostics

      <!-- Generated from the types of diagnostics by DiagnosticsPageTest. -->

      [Diagnostics](diagnostics.md) explains the kinds, and how a scenario ignores an id or makes it an error.
      """;

  /** The modules whose diagnostics are about other inputs than a scenario. */
  private static final List<String> WITHOUT_SCENARIO = List.of("check", "import");

  private static final List<DiagnosticType> COMMON =
      DiagnosticTypes.declaredIn(CommonDiagnostics.class);

  private static List<DiagnosticType> all;

  @BeforeAll
  static void findConstants() throws IOException, ReflectiveOperationException {
    all = new ArrayList<>();
    for (Path module : Modules.ofDefaultBuild()) {
      Path sources = Page.ROOT.resolve(module + "/src/main/java");
      try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String type =
              sources
                  .relativize(file)
                  .toString()
                  .replace(".java", "")
                  .replace(File.separatorChar, '.');
          for (MatchResult name : CONSTANT.matcher(Files.readString(file)).results().toList()) {
            Field field = Class.forName(type).getDeclaredField(name.group(1));
            field.setAccessible(true);
            all.add((DiagnosticType) field.get(null));
          }
        }
      }
    }
    all.sort(
        Comparator.comparing((DiagnosticType type) -> !COMMON.contains(type))
            .thenComparing(DiagnosticType::id));
  }

  @Test
  void thePageIsUpToDate() throws IOException {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    String heading = "";
    for (DiagnosticType type : all) {
      String group =
          COMMON.contains(type) ? "All systems" : "`" + DiagnosticPolicy.group(type.id()) + "`";
      if (!group.equals(heading)) {
        heading = group;
        page.append("\n## ")
            .append(group)
            .append("\n\n| id | kind | reported if |\n|---|---|---|\n");
      }
      page.append(
          "| `%s` | %s | %s |\n"
              .formatted(type.id(), StoredDiagnostic.word(type.kind()), type.description()));
    }
    GeneratedPages.assertContent(
        Page.ROOT.resolve("docs/reference/diagnostic-ids.md"), page.toString());
  }

  @Test
  void idsAreDistinct() {
    assertThat(all).map(DiagnosticType::id).doesNotHaveDuplicates();
  }

  /** A scenario could not name any other. */
  @Test
  void eachTypeIsCommonOrDeclaredByAProtocol() {
    Stream<DiagnosticType> declared =
        Stream.concat(
            COMMON.stream(),
            Protocols.installed().all().stream()
                .flatMap(protocol -> protocol.diagnosticTypes().stream()));

    assertThat(all)
        .filteredOn(type -> !WITHOUT_SCENARIO.contains(DiagnosticPolicy.group(type.id())))
        .hasSameElementsAs(declared.toList());
  }
}
