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
public record Topic(String title, String chinese, String page, List<Concept> concepts) {
  /** Reads the topics of the built-in library. */
  public static List<Topic> builtIn() {
    try (InputStream yaml = Topic.class.getResourceAsStream("concepts.yaml")) {
      return List.of(YAMLMapper.shared().readValue(yaml, Topic[].class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the concepts of all built-in topics. */
  public static List<Concept> builtInConcepts() {
    return builtIn().stream().flatMap(topic -> topic.concepts().stream()).toList();
  }
}
