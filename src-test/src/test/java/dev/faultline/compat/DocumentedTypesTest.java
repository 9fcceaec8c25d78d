package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever users read or copy as a model for their own code uses only stable types. */
class DocumentedTypesTest {
  private static final Pattern QUALIFIED =
      Pattern.compile("\\b(dev\\.faultline(\\.[a-z]\\w*)+\\.(\\*|[A-Z]\\w*(\\.[A-Z]\\w*)*))");
  private static final Pattern SOURCE_LINK =
      Pattern.compile("src/main/java/(dev/faultline/[\\w/]+)\\.java");
  private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^ *```java\\R(.*?)^ *```");
  private static final Pattern COMMENT_OR_STRING =
      Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*|\"\"\".*?\"\"\"|\"[^\"\\n]*\"");
  private static final Pattern SIMPLE_NAME = Pattern.compile("(?<![\\w.])([A-Z]\\w*)");
  private static final Pattern DECLARED =
      Pattern.compile("\\b(?:(?:class|record|interface|enum) |import [\\w.]+\\.)([A-Z]\\w*)");

  private static final Set<String> STABLE_NAMES = simpleNames(DeclaredApi.stableTypes().stream());
  private static final Set<String> TOP_LEVEL_NAMES =
      simpleNames(DeclaredApi.TYPES.stream().filter(type -> type.getEnclosingClass() == null));

  @Test
  void theManualNamesOnlyStableTypes() throws IOException {
    List<Path> pages = new ArrayList<>(DeclaredApi.files(Release.ROOT.resolve("docs"), ".md"));
    pages.add(Release.ROOT.resolve("README.md"));
    // Pages show excerpts of the example, the guests and the templates, which name their own types.
    List<Path> excerpted = new ArrayList<>(exampleAndGuestSources());
    excerpted.addAll(templateSources());
    StringBuilder programs = new StringBuilder();
    for (Path file : excerpted) {
      programs.append(Files.readString(file));
    }
    Set<String> own = groups(DECLARED, programs.toString()).collect(Collectors.toSet());
    assertNone(pages, page -> internalInPage(page, own));
  }

  @Test
  void theExampleAndTheGuestsUseOnlyStableTypes() throws IOException {
    assertNone(exampleAndGuestSources(), DocumentedTypesTest::internalInCode);
  }

  @Test
  void theProtocolsThatStandForThoseOfUsersUseOnlyStableTypes() throws IOException {
    Path tests = Release.ROOT.resolve("scenarios/junit/src/test/java/dev/faultline/junit");
    assertNone(
        List.of(tests.resolve("Beacon.java"), tests.resolve("Leases.java")),
        DocumentedTypesTest::internalInCode);
  }

  @Test
  void theTemplateUsesOnlyStableTypes() throws IOException {
    assertNone(templateSources(), DocumentedTypesTest::internalInCode);
  }

  @Test
  void theManualListsThePackageOfEveryTypeThatTheTutorialImports() throws IOException {
    String page = Files.readString(Release.ROOT.resolve("docs/reference/node-api.md"));
    Pattern imported = Pattern.compile("import dev\\.faultline\\.([a-z.]+)\\.([A-Z]\\w*)");
    for (Path file : templateSources()) {
      if (!file.getParent().endsWith("program") && !file.getParent().endsWith("spring")) {
        for (MatchResult type : imported.matcher(Files.readString(file)).results().toList()) {
          assertThat(page.lines())
              .as("a row for %s", type.group())
              .anyMatch(row ->
                  row.startsWith("| `" + type.group(1) + "` |")
                      && row.contains("`" + type.group(2) + "`"));
        }
      }
    }
  }

  @Test
  void theJavadocOverviewNamesOnlyStableTypes() throws IOException {
    Path overview = Release.ROOT.resolve("src-test/config/javadoc-overview.html");
    assertNone(List.of(overview), DocumentedTypesTest::internalInCode);
  }

  @Test
  void internalTypesInCodeAreFound() {
    String code =
        """
        import static dev.faultline.check.Verdict.PASS;
        import dev.faultline.reports.Charts;
        import dev.faultline.node.Node;
        import dev.faultline.node.Missing;
        import dev.faultline.reports.*;
        class Own extends ComparedRun {} // RequestRates in a comment
        """;
    assertThat(internalInCode(code))
        .containsExactly(
            "dev.faultline.reports.Charts",
            "dev.faultline.node.Missing",
            "dev.faultline.reports.ComparedRun");
  }

  @Test
  void internalTypesInPagesAreFound() {
    String page =
        """
        [a](../core/src/main/java/dev/faultline/node/Node.java), ReportPage in prose,
        [b](../core/src/main/java/dev/faultline/reports/Charts.java)
        ```java
        record Story(Node node, Sentence own) {} // ReportPage in a comment
        ExplanationBuilder teller;
        ```
        """;
    assertThat(internalInPage(page, Set.of("Sentence")))
        .containsExactly("dev.faultline.reports.Charts", "ExplanationBuilder");
  }

  private static void assertNone(List<Path> files, Function<String, List<String>> internalIn)
      throws IOException {
    assertThat(files).isNotEmpty();
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      for (String name : internalIn.apply(Files.readString(file))) {
        found.add(Release.ROOT.relativize(file) + ": " + name);
      }
    }
    assertThat(found).withFailMessage(() -> "Not stable:\n" + String.join("\n", found)).isEmpty();
  }

  /** Returns the imported or qualified names that are not those of stable types. */
  private static List<String> internalInCode(String source) {
    String code = COMMENT_OR_STRING.matcher(source).replaceAll(" ");
    return groups(QUALIFIED, source)
        .flatMap(name -> name.endsWith("*") ? usedThrough(name, code) : Stream.of(name))
        .filter(name -> !isStable(name))
        .distinct()
        .toList();
  }

  private static Stream<String> usedThrough(String wildcard, String code) {
    return groups(SIMPLE_NAME, code)
        .map(name -> wildcard.replace("*", name))
        .filter(name -> DeclaredApi.find(name).filter(Signatures::isVisible).isPresent());
  }

  /** A block may omit its imports, so a name that only internal types have counts too. */
  private static List<String> internalInPage(String page, Set<String> ownTypes) {
    String blocks = groups(JAVA_BLOCK, page).collect(Collectors.joining());
    String code = COMMENT_OR_STRING.matcher(blocks).replaceAll(" ");
    Set<String> declared = groups(DECLARED, code).collect(Collectors.toSet());
    Stream<String> linked =
        groups(SOURCE_LINK, page).map(path -> path.replace('/', '.')).filter(n -> !isStable(n));
    Stream<String> unqualified =
        groups(SIMPLE_NAME, code)
            .filter(name -> TOP_LEVEL_NAMES.contains(name) && !STABLE_NAMES.contains(name))
            .filter(name -> !declared.contains(name) && !ownTypes.contains(name));
    return Stream.of(linked, internalInCode(code).stream(), unqualified)
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** Takes a name as source code has it, which may end in a nested type or a constant. */
  private static boolean isStable(String name) {
    String binary = name.replaceAll("(?<=\\.[A-Z]\\w{0,99})\\.", "\\$");
    return DeclaredApi.find(binary)
        .or(() -> DeclaredApi.find(binary.replaceFirst("\\$[A-Z_\\d]+$", "")))
        .filter(DeclaredApi::isStable)
        .isPresent();
  }

  private static List<Path> templateSources() throws IOException {
    return DeclaredApi.files(Release.ROOT.resolve("scenarios/cli/src/main/resources"), ".java.txt");
  }

  private static List<Path> exampleAndGuestSources() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path module : Modules.all()) {
      if (module.startsWith("src-test/example") || module.startsWith("src-test/guests")) {
        files.addAll(DeclaredApi.files(Release.ROOT.resolve(module).resolve("src"), ".java"));
      }
    }
    return files;
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  private static Set<String> simpleNames(Stream<Class<?>> types) {
    return types.map(Class::getSimpleName).collect(Collectors.toUnmodifiableSet());
  }
}
