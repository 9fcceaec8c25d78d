package dev.faultline.output.support;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.search.ProtocolScenarios;
import dev.faultline.scenario.search.ScenarioSearch;
import dev.faultline.scenario.search.SearchConcept;
import dev.faultline.scenario.search.SearchConceptGroup;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/** Says where to start when a protocol or a concept is given in place of a scenario. */
final class ScenarioSuggestion {
  private final Collection<String> scenarios;
  private final String program;

  /** Takes the names of the library's scenarios, and the quoted command that starts Faultline. */
  ScenarioSuggestion(Collection<String> scenarios, String program) {
    this.scenarios = scenarios;
    this.program = program;
  }

  /** Returns the message for an argument that is no file, if it names a protocol or a concept. */
  Optional<String> forArgument(String argument) {
    String word = argument.replaceFirst("/$", "");
    // The search ignores punctuation, and would take a mistyped path for a term.
    if (word.contains("/") || word.contains("\\") || word.contains(".")) {
      return Optional.empty();
    }
    String name = word.toLowerCase(Locale.ROOT);
    List<SearchConcept> concepts = SearchConceptGroup.builtInConcepts();
    return forProtocol(name, concepts)
        .or(() -> forConcept(word, concepts))
        .or(() -> forProtocolWithoutScenarios(name))
        .map(advice -> argument + ": " + advice);
  }

  private Optional<String> forProtocol(String name, List<SearchConcept> concepts) {
    return ProtocolScenarios.of(scenarios, concepts).stream()
        .filter(each -> each.protocol().equals(name))
        .findFirst()
        .map(each -> "is a protocol, not a scenario; " + advice(each.start(), name));
  }

  private Optional<String> forConcept(String term, List<SearchConcept> concepts) {
    SequencedMap<String, String> withoutDescriptions = new LinkedHashMap<>();
    scenarios.forEach(name -> withoutDescriptions.put(name, ""));
    return new ScenarioSearch(withoutDescriptions, concepts)
        .concept(term)
        .map(concept ->
            "is not a scenario; for " + concept.name() + ", " + advice(concept.arguments(), term));
  }

  private Optional<String> forProtocolWithoutScenarios(String name) {
    if (!Protocols.installed().names().contains(name)) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "is a protocol, and the library has no scenario for it ('%s list protocols %s' describes it)",
            program,
            name));
  }

  private String advice(String start, String query) {
    return String.format(
        Locale.ROOT,
        "start with %s, or list more: %s list scenarios %s",
        start,
        program,
        ShellCommand.quoted(query));
  }
}
