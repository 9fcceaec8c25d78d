package dev.faultline.scenario.search;

import dev.faultline.scenario.tree.SpellingSuggester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds scenarios by their names, their descriptions and the terms of their concepts. */
public final class ScenarioSearch {
  // Scores by where a phrase occurs. Those of one scenario add up.
  private static final int IN_NAME = 4;
  private static final int IN_TERM = 2;
  private static final int IN_DESCRIPTION = 1;

  private final List<SearchConcept> concepts;
  private final List<Document> documents;

  private record Document(
      String scenario,
      NormalizedSearchText name,
      NormalizedSearchText description,
      List<NormalizedSearchText> terms) {
    int score(NormalizedSearchText phrase) {
      return (name.contains(phrase) ? IN_NAME : 0)
          + (terms.stream().anyMatch(term -> term.contains(phrase)) ? IN_TERM : 0)
          + (description.contains(phrase) ? IN_DESCRIPTION : 0);
    }

    /** Returns the sum of the scores, or 0 if a word is missing. */
    int scoreAll(List<NormalizedSearchText> words) {
      var scores = words.stream().mapToInt(this::score).summaryStatistics();
      return scores.getMin() == 0 ? 0 : (int) scores.getSum();
    }

    Stream<String> words() {
      return Stream.concat(terms.stream(), Stream.of(name, description))
          .flatMap(phrase -> phrase.words().stream());
    }
  }

  /**
   * Indexes the description of each scenario by its name, and the concepts whose example is among
   * them.
   */
  public ScenarioSearch(SequencedMap<String, String> descriptions, List<SearchConcept> concepts) {
    this.concepts =
        concepts.stream()
            .filter(concept -> descriptions.containsKey(concept.scenarios().getFirst()))
            .toList();
    this.documents =
        descriptions.entrySet().stream()
            .map(entry -> document(entry.getKey(), entry.getValue()))
            .toList();
  }

  private Document document(String name, String description) {
    List<NormalizedSearchText> terms =
        concepts.stream()
            .filter(concept -> concept.scenarios().contains(name))
            .flatMap(concept -> concept.allTerms().stream())
            .map(NormalizedSearchText::new)
            .toList();
    return new Document(
        name, new NormalizedSearchText(name), new NormalizedSearchText(description), terms);
  }

  /** Returns the concept that has the whole query as a term. */
  public Optional<SearchConcept> concept(String query) {
    NormalizedSearchText phrase = new NormalizedSearchText(query);
    return concepts.stream()
        .filter(concept ->
            concept.allTerms().stream().map(NormalizedSearchText::new).anyMatch(phrase::matches))
        .findFirst();
  }

  /** Returns the names of the matching scenarios, best first. */
  public List<String> find(String query) {
    NormalizedSearchText phrase = new NormalizedSearchText(query);
    List<String> withPhrase = ranked(document -> document.score(phrase));
    Optional<SearchConcept> concept = concept(query);
    if (concept.isPresent()) {
      // The words of a term such as "at least once" mean nothing separately.
      List<String> examples =
          concept.get().scenarios().stream().filter(withPhrase::contains).toList();
      NormalizedSearchText name = new NormalizedSearchText(concept.get().name());
      List<String> withName = ranked(document -> document.score(name));
      return Stream.of(examples, withPhrase, withName).flatMap(List::stream).distinct().toList();
    }
    List<NormalizedSearchText> words =
        phrase.words().stream().map(NormalizedSearchText::new).toList();
    List<String> withWords = ranked(document -> document.scoreAll(words));
    return Stream.concat(withPhrase.stream(), withWords.stream()).distinct().toList();
  }

  private List<String> ranked(ToIntFunction<Document> score) {
    return documents.stream()
        .map(document -> Map.entry(document.scenario(), score.applyAsInt(document)))
        .filter(entry -> entry.getValue() > 0)
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a similar query that has matches: the nearest term, or else the nearest words. */
  public Optional<String> suggestion(String query) {
    List<String> terms = concepts.stream().flatMap(concept -> concept.allTerms().stream()).toList();
    return SpellingSuggester.nearest(query, terms).or(() -> nearestWords(query));
  }

  private Optional<String> nearestWords(String query) {
    List<String> known = documents.stream().flatMap(Document::words).distinct().toList();
    String nearest =
        new NormalizedSearchText(query)
            .words().stream()
                .flatMap(word -> SpellingSuggester.nearest(word, known).stream())
                .collect(Collectors.joining(" "));
    return find(nearest).isEmpty() ? Optional.empty() : Optional.of(nearest);
  }
}
