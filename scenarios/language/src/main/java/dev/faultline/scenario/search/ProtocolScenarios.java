package dev.faultline.scenario.search;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The library's scenarios of one protocol, which are those in the folder of its name.
 *
 * @param start the name of the scenario to run first
 */
public record ProtocolScenarios(String protocol, int count, String start) {
  /** Groups the names of scenarios by protocol, in alphabetical order. */
  public static List<ProtocolScenarios> of(Collection<String> names, List<SearchConcept> concepts) {
    return names.stream()
        .collect(
            Collectors.groupingBy(name -> name.split("/", 2)[0], TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(folder -> of(folder.getKey(), folder.getValue(), concepts))
        .toList();
  }

  /** Concepts are in the order of teaching, so the earliest example is the best introduction. */
  private static ProtocolScenarios of(
      String protocol, List<String> names, List<SearchConcept> concepts) {
    Stream<String> examples =
        concepts.stream()
            .filter(concept -> concept.options().isEmpty())
            .map(concept -> concept.scenarios().getFirst())
            .filter(names::contains);
    String start =
        Stream.concat(examples, names.stream())
            .filter(name -> !name.startsWith(protocol + "/flaw-"))
            .findFirst()
            .orElse(names.getFirst());
    return new ProtocolScenarios(protocol, names.size(), start);
  }
}
