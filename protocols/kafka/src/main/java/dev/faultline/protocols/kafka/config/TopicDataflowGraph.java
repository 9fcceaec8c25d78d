package dev.faultline.protocols.kafka.config;

import dev.faultline.values.UnknownWordException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How records flow between topics. Each topic has one writer, and there are no cycles. */
final class TopicDataflowGraph {
  private final List<ResolvedTopicConfig> topics;
  private final Map<String, GroupConfig> writers = new TreeMap<>();

  TopicDataflowGraph(List<ResolvedTopicConfig> topics, SortedMap<String, GroupConfig> groups) {
    this.topics = topics;
    groups.forEach((name, group) -> {
      group.topic().ifPresent(topic -> requireKnown("groups." + name + ".topic", topic));
      group.output().ifPresent(output -> addWriter("groups." + name + ".output", output, group));
    });
  }

  List<ResolvedTopicConfig> inputs() {
    return topics.stream().filter(topic -> !writers.containsKey(topic.name())).toList();
  }

  List<ResolvedTopicConfig> outputs() {
    return topics.stream().filter(topic -> writers.containsKey(topic.name())).toList();
  }

  ResolvedTopicConfig topic(String name) {
    return topics.stream().filter(topic -> topic.name().equals(name)).findFirst().orElseThrow();
  }

  private void requireKnown(String path, String topic) {
    List<String> names = topics.stream().map(ResolvedTopicConfig::name).toList();
    if (!names.contains(topic)) {
      throw new UnknownWordException(path, topic, names, "add it to 'topics'");
    }
  }

  private void addWriter(String path, String output, GroupConfig group) {
    requireKnown(path, output);
    if (writers.containsKey(output)) {
      throw new IllegalArgumentException(
          path + ": another group writes to " + output + "; only one group may write to a topic");
    }
    if (readsFrom(group, output) || writers.size() + 1 == topics.size()) {
      throw new IllegalArgumentException(
          path
              + ": the records written to "
              + output
              + " would return to this group; groups and topics must not form a cycle");
    }
    writers.put(output, group);
  }

  /** Returns whether a topic's records reach a group, directly or through other groups. */
  private boolean readsFrom(GroupConfig group, String topic) {
    return group.topic().filter(topic::equals).isPresent()
        || group.topic().map(writers::get).filter(writer -> readsFrom(writer, topic)).isPresent();
  }
}
