package dev.faultline.scenario.search;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A concept of distributed systems, and the library scenarios that show it.
 *
 * @param terms its name, followed by synonyms and related terms
 * @param chinese the same in Chinese
 * @param definition one sentence
 * @param example one sentence on what happens in the first scenario
 * @param scenarios names in the library, the best example first
 * @param options the options of {@code run} that the first scenario needs to show the concept
 */
public record SearchConcept(
    List<String> terms,
    List<String> chinese,
    String definition,
    String example,
    List<String> scenarios,
    Optional<String> options) {
  public String name() {
    return terms.getFirst();
  }

  /** Returns the terms in both languages. */
  public List<String> allTerms() {
    return Stream.concat(terms.stream(), chinese.stream()).toList();
  }

  /** Returns the command that runs the example, without the name of the program. */
  public String command() {
    return "run " + arguments();
  }

  /** Returns the example's scenario, followed by its options. */
  public String arguments() {
    return scenarios.getFirst() + options.map(" "::concat).orElse("");
  }
}
