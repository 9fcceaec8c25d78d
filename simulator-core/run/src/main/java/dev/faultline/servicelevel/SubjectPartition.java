package dev.faultline.servicelevel;

import dev.faultline.figures.MetricSubject;
import dev.faultline.service.Service;
import dev.faultline.servicelevel.OperationDictionary.Attributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** One way to divide the operations into subjects, such as by shard, or by kind and region. */
final class SubjectPartition {
  /** The subject of an operation that lacks a label by which the partition divides. */
  static final int NONE = -1;

  private final List<OperationSubject> subjects;

  /** The index of a subject, by the code of an operation's attributes. */
  private final int[] subjectByAttributes;

  /** Selects one component of a subject. */
  private record Dimension<T>(boolean divides, Function<Attributes, Optional<T>> value) {
    static <T> Dimension<T> undivided() {
      return new Dimension<>(false, operation -> Optional.empty());
    }

    static <T> Dimension<T> by(Function<Attributes, Optional<T>> value) {
      return new Dimension<>(true, value);
    }

    boolean isMissingIn(Attributes operation) {
      return divides && value.apply(operation).isEmpty();
    }
  }

  private SubjectPartition(
      List<Attributes> all,
      Dimension<String> operation,
      Dimension<MetricSubject> part,
      Dimension<String> place) {
    SequencedMap<OperationSubject, Integer> indexes = new LinkedHashMap<>();
    subjectByAttributes = new int[all.size()];
    for (int code = 0; code < all.size(); code++) {
      Attributes each = all.get(code);
      OperationSubject subject =
          new OperationSubject(
              operation.value().apply(each), part.value().apply(each), place.value().apply(each));
      subjectByAttributes[code] =
          operation.isMissingIn(each) || part.isMissingIn(each) || place.isMissingIn(each)
              ? NONE
              : indexes.computeIfAbsent(subject, added -> indexes.size());
    }
    subjects = List.copyOf(indexes.keySet());
  }

  /**
   * Returns the distinct partitions by any combination of operation, part and place, the coarsest
   * first. The first has the only subject {@link OperationSubject#ALL}, if there are operations.
   */
  static List<SubjectPartition> all(OperationDictionary dictionary) {
    List<Attributes> all = dictionary.attributes();
    Map<List<Integer>, SubjectPartition> distinct = new LinkedHashMap<>();
    for (Dimension<String> place : places(all)) {
      for (Dimension<String> operation : operations(dictionary)) {
        for (Dimension<MetricSubject> part : parts(all)) {
          SubjectPartition partition = new SubjectPartition(all, operation, part, place);
          distinct.putIfAbsent(
              IntStream.of(partition.subjectByAttributes).boxed().toList(), partition);
        }
      }
    }
    return distinct.values().stream()
        .filter(partition -> partition.size() > 0)
        .sorted(Comparator.comparingInt(SubjectPartition::size))
        .toList();
  }

  private static List<Dimension<String>> operations(OperationDictionary dictionary) {
    return List.of(
        Dimension.undivided(),
        Dimension.by(operation ->
            dictionary
                .kindOf(operation)
                .map(kind -> kind.readsOnly() ? OperationSubject.READ : OperationSubject.WRITE)),
        Dimension.by(operation -> dictionary.kindOf(operation).map(Service.Kind::name)));
  }

  private static List<Dimension<MetricSubject>> parts(List<Attributes> all) {
    Set<String> kinds = new LinkedHashSet<>();
    all.forEach(operation -> operation.parts().forEach(part -> kinds.add(part.kind())));
    List<Dimension<MetricSubject>> dimensions = new ArrayList<>(List.of(Dimension.undivided()));
    for (String kind : kinds) {
      dimensions.add(
          Dimension.by(operation ->
              operation.parts().stream().filter(part -> part.kind().equals(kind)).findFirst()));
    }
    return dimensions;
  }

  private static List<Dimension<String>> places(List<Attributes> all) {
    List<Dimension<String>> dimensions = new ArrayList<>(List.of(Dimension.undivided()));
    if (all.stream().map(Attributes::client).distinct().count() > 1) {
      dimensions.add(Dimension.by(operation -> named(operation.client().region())));
      dimensions.add(Dimension.by(operation -> named(operation.client().zone())));
    }
    return dimensions;
  }

  private static Optional<String> named(String place) {
    return Optional.of(place).filter(name -> !name.isEmpty());
  }

  int size() {
    return subjects.size();
  }

  OperationSubject subject(int index) {
    return subjects.get(index);
  }

  /** Returns the index of the subject of a row, or {@link #NONE}. */
  int subjectOf(OperationTable table, int row) {
    return subjectByAttributes[table.attributes(row)];
  }

  /** Returns the rows of each subject, in order. */
  int[][] rows(OperationTable table) {
    int[] counts = new int[size()];
    IntStream.range(0, table.size())
        .map(row -> subjectOf(table, row))
        .filter(subject -> subject != NONE)
        .forEach(subject -> counts[subject]++);
    int[][] rows = IntStream.of(counts).mapToObj(int[]::new).toArray(int[][]::new);
    Arrays.fill(counts, 0);
    for (int row = 0; row < table.size(); row++) {
      int subject = subjectOf(table, row);
      if (subject != NONE) {
        rows[subject][counts[subject]++] = row;
      }
    }
    return rows;
  }
}
