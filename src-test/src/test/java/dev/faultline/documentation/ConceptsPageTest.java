package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.support.ScenarioFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.search.SearchConcept;
import dev.faultline.scenario.search.SearchConceptGroup;
import dev.faultline.simulation.ExternalProcessConfig;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks {@code docs/concepts.md} and its source, {@code concepts.yaml}. {@code
 * -Dfaultline.docs.update=true} regenerates the page.
 */
class ConceptsPageTest {
  private static final String MARK = "<!-- Generated from concepts.yaml by ConceptsPageTest. -->";
  private static final List<SearchConcept> CONCEPTS = SearchConceptGroup.builtInConcepts();

  @Test
  void thePageIsUpToDate() throws IOException {
    Path file = Page.ROOT.resolve("docs/concepts.md");
    String text = Files.readString(file);
    assertThat(text).containsOnlyOnce(MARK);
    String page = text.substring(0, text.indexOf(MARK)) + generated(SearchConceptGroup.builtIn());
    if (Boolean.getBoolean("faultline.docs.update")) {
      Files.writeString(file, page);
    }
    assertThat(Files.readString(file)).isEqualTo(page);
  }

  private static String generated(List<SearchConceptGroup> topics) {
    return MARK
        + "\n\n## Topics\n\n"
        + topics.stream().map(ConceptsPageTest::link).collect(Collectors.joining(" ·\n", "", "\n"))
        + topics.stream().map(ConceptsPageTest::section).collect(Collectors.joining());
  }

  private static String link(SearchConceptGroup topic) {
    String anchor =
        (topic.title() + " " + topic.chinese()).toLowerCase(Locale.ROOT).replace(' ', '-');
    return "[%s](#%s)".formatted(topic.title(), anchor);
  }

  private static String section(SearchConceptGroup topic) {
    return """

    ## %s (%s)

    See [the manual](%s) for details.

    | concept and related terms | definition, example and command |
    |---|---|
    """
            .formatted(topic.title(), topic.chinese(), topic.page())
        + topic.concepts().stream().map(ConceptsPageTest::row).collect(Collectors.joining());
  }

  private static String row(SearchConcept concept) {
    String related =
        concept.terms().stream().skip(1).map(", "::concat).collect(Collectors.joining());
    return "| **%s**%s<br>%s | %s<br>*%s*<br>`./faultline %s` |\n"
        .formatted(
            concept.name(),
            related,
            String.join("、", concept.chinese()),
            concept.definition(),
            concept.example(),
            concept.command());
  }

  @Test
  void everyProtocolHasAnExample() {
    List<String> protocols =
        Protocols.installed().all().stream()
            .filter(protocol -> !(protocol.defaults() instanceof ExternalProcessConfig))
            .map(Protocol::name)
            .toList();
    assertThat(CONCEPTS)
        .map(concept -> concept.scenarios().getFirst().split("/", 2)[0])
        .containsAll(protocols);
  }

  @Test
  void everyConceptHasTwoSentencesAndAChineseTerm() {
    for (SearchConcept concept : CONCEPTS) {
      assertThat(List.of(concept.definition(), concept.example()))
          .allSatisfy(sentence -> assertThat(sentence).endsWith(".").doesNotContain(". "));
      assertThat(concept.chinese().getFirst()).containsPattern("\\p{IsHan}");
    }
  }

  @Test
  void noTwoConceptsShareATerm() {
    assertThat(CONCEPTS.stream().flatMap(concept -> concept.allTerms().stream()))
        .map(term -> term.toLowerCase(Locale.ROOT).replaceAll("[ -]|s$", ""))
        .doesNotHaveDuplicates();
  }

  @Test
  void everyScenarioIsInTheLibrary() {
    var library = new ScenarioFinder(Optional.of(Page.ROOT.resolve("scenarios/library"))).files();
    assertThat(
            CONCEPTS.stream()
                .flatMap(concept -> concept.scenarios().stream())
                .filter(name -> !library.containsKey(name)))
        .isEmpty();
  }

  @TestFactory
  Stream<DynamicTest> commandsWithOptionsEndAsExpected() {
    return CONCEPTS.stream()
        .filter(concept -> concept.options().isPresent())
        .map(ConceptsPageTest::run);
  }

  /** Nightly, because {@code LibraryTest} checks the same runs in every build. */
  @Tag("nightly")
  @TestFactory
  Stream<DynamicTest> plainCommandsEndAsExpected() {
    return CONCEPTS.stream()
        .filter(concept -> concept.options().isEmpty())
        .map(ConceptsPageTest::run);
  }

  private static DynamicTest run(SearchConcept concept) {
    String[] arguments =
        CommandExecutor.words(concept.command() + " --no-files").toArray(String[]::new);
    return DynamicTest.dynamicTest(
        concept.command(),
        () -> {
          InProcess.Done done = InProcess.run(arguments);
          assertThat(done.exit()).as(done.output()).isZero();
        });
  }
}
