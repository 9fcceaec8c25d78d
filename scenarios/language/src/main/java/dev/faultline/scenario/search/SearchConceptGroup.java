package dev.faultline.scenario.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A group of related concepts.
 *
 * @param page the page of the manual that covers them, relative to {@code docs}
 */
public record SearchConceptGroup(
    String title, String chinese, String page, List<SearchConcept> concepts) {
  /** Reads the topics of the built-in library. */
  public static List<SearchConceptGroup> builtIn() {
    try (InputStream yaml = SearchConceptGroup.class.getResourceAsStream("concepts.yaml")) {
      return List.of(YAMLMapper.shared().readValue(yaml, SearchConceptGroup[].class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the concepts of all built-in topics. */
  public static List<SearchConcept> builtInConcepts() {
    return builtIn().stream().flatMap(topic -> topic.concepts().stream()).toList();
  }
}
