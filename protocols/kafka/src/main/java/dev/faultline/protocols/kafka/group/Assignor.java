package dev.faultline.protocols.kafka.group;

import dev.faultline.protocols.kafka.config.AssignmentStrategy;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Divides the partitions of a topic among the members of a group. */
record Assignor(AssignmentStrategy strategy, List<TopicPartition> partitions) {
  /** Returns the partitions of each member, given what each has now. */
  List<List<TopicPartition>> assign(List<List<TopicPartition>> current) {
    int members = current.size();
    return switch (strategy) {
      case RANGE ->
          IntStream.range(0, members)
              .mapToObj(i -> partitions.subList(rangeStart(i, members), rangeStart(i + 1, members)))
              .toList();
      case ROUND_ROBIN -> IntStream.range(0, members).mapToObj(i -> everyNth(i, members)).toList();
      case STICKY -> sticky(current);
    };
  }

  private int rangeStart(int member, int members) {
    return member * (partitions.size() / members) + Math.min(member, partitions.size() % members);
  }

  private List<TopicPartition> everyNth(int first, int step) {
    return IntStream.iterate(first, i -> i < partitions.size(), i -> i + step)
        .mapToObj(partitions::get)
        .toList();
  }

  /** KIP-54: a balanced assignment that moves as few partitions as possible. */
  private List<List<TopicPartition>> sticky(List<List<TopicPartition>> current) {
    List<List<TopicPartition>> next =
        current.stream().<List<TopicPartition>>map(ArrayList::new).toList();
    List<List<TopicPartition>> largestFirst =
        next.stream().sorted(Comparator.comparingInt(owned -> -owned.size())).toList();
    TreeSet<TopicPartition> free = new TreeSet<>(partitions);
    for (int i = 0; i < next.size(); i++) {
      List<TopicPartition> owned = largestFirst.get(i);
      owned.subList(Math.min(owned.size(), quota(i, next.size())), owned.size()).clear();
      owned.forEach(free::remove);
    }
    for (int i = 0; i < next.size(); i++) {
      List<TopicPartition> owned = largestFirst.get(i);
      while (owned.size() < quota(i, next.size())) {
        owned.add(free.removeFirst());
      }
      Collections.sort(owned);
    }
    return next;
  }

  private int quota(int rank, int members) {
    return rangeStart(rank + 1, members) - rangeStart(rank, members);
  }
}
