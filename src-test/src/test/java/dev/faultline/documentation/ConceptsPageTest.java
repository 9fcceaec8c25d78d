package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.output.support.ScenarioFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.search.SearchConcept;
import dev.faultline.scenario.search.SearchConceptGroup;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.external.ExternalProcessConfig;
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
 * Checks {@code docs/concepts.md}, the pages in {@code docs/concepts} and their source, {@code
 * concepts.yaml}. {@code -Dfaultline.docs.update=true} regenerates the pages.
 */
class ConceptsPageTest {
  static final Path FOLDER = Page.ROOT.resolve("docs/concepts");

  private static final String MARK = "<!-- Generated from concepts.yaml by ConceptsPageTest. -->";
  private static final List<SearchConcept> CONCEPTS = SearchConceptGroup.builtInConcepts();

  @Test
  void theIndexIsUpToDate() throws IOException {
    GeneratedPages.assertContentAfter(
        MARK,
        Page.ROOT.resolve("docs/concepts.md"),
        "\n\n## Topics\n\n| topic | concepts |\n|---|---|\n"
            + SearchConceptGroup.builtIn().stream()
                .map(ConceptsPageTest::indexRow)
                .collect(Collectors.joining()));
  }

  @Test
  void eachTopicHasAPageThatIsUpToDate() throws IOException {
    List<SearchConceptGroup> topics = SearchConceptGroup.builtIn();
    for (SearchConceptGroup topic : topics) {
      GeneratedPages.assertContent(FOLDER.resolve(fileName(topic)), page(topic));
    }
    try (Stream<Path> files = Files.list(FOLDER)) {
      assertThat(files).hasSameSizeAs(topics);
    }
  }

  private static String fileName(SearchConceptGroup topic) {
    return topic.title().toLowerCase(Locale.ROOT).replace(' ', '-') + ".md";
  }

  private static String indexRow(SearchConceptGroup topic) {
    return "| [%s](concepts/%s) (%s) | %s |\n"
        .formatted(
            topic.title(),
            fileName(topic),
            topic.chinese(),
            topic.concepts().stream().map(SearchConcept::name).collect(Collectors.joining(", ")));
  }

  private static String page(SearchConceptGroup topic) {
    return """
    # Concepts: %s (%s)

    %s

    See [the manual](../%s) for details, and [the index](../concepts.md#topics) for other topics.
    """
            .formatted(topic.title(), topic.chinese(), MARK, topic.page())
        + topic.concepts().stream().map(ConceptsPageTest::section).collect(Collectors.joining());
  }

  private static String section(SearchConcept concept) {
    return """

    ## %s

    %s Related terms: %s.

    *%s*

    `./faultline %s`
    """
        .formatted(
            concept.name(),
            concept.definition(),
            Stream.concat(concept.terms().stream().skip(1), concept.chinese().stream())
                .collect(Collectors.joining(", ")),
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
