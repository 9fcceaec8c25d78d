package dev.faultline.consistency;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Relation;
import dev.faultline.check.LinearizabilityFindingBuilder;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a finding from events and the dependencies between their reads and writes. */
final class AnomalyEvidenceBuilder {
  private final LinearizabilityFindingBuilder builder;

  AnomalyEvidenceBuilder(UntypedModelAdapter specification) {
    builder = new LinearizabilityFindingBuilder(specification.model());
  }

  String label(HistoryEvent event) {
    return builder.label(event.operation());
  }

  /** Returns a clause such as {@code O2 got x = 1}. */
  String phrase(HistoryEvent event) {
    return builder.describe(event.operation());
  }

  void realTime(HistoryEvent from, HistoryEvent to) {
    builder.orderInTime(from.operation(), to.operation());
  }

  void session(HistoryEvent from, HistoryEvent to) {
    add(
        from,
        to,
        Relation.PROCESS,
        null,
        (first, second) ->
            "process " + from.operation().process() + " executed " + first + " before " + second);
  }

  void readFrom(HistoryEvent write, HistoryEvent read, Object key) {
    add(
        write,
        read,
        Relation.WR,
        key,
        (first, second) -> second + " read what " + first + " wrote to " + key);
  }

  void missed(HistoryEvent read, HistoryEvent write, Object key) {
    add(
        read,
        write,
        Relation.RW,
        key,
        (first, second) -> first + " did not see what " + second + " wrote to " + key);
  }

  /** Adds that a value which was read has one write before another. */
  void appended(HistoryEvent from, HistoryEvent to, ReadAccess read) {
    add(
        from,
        to,
        Relation.WW,
        read.key(),
        (first, second) ->
            label(read.event()) + " read the text of " + first + " before that of " + second);
    readFrom(to, read.event(), read.key());
  }

  /** Adds a dependency, which is explained in terms of the two labels. */
  void add(
      HistoryEvent from,
      HistoryEvent to,
      Relation relation,
      @Nullable Object key,
      BinaryOperator<String> explanation) {

    if (!label(from).equals(label(to))) {
      builder.order(
          from.operation(),
          to.operation(),
          relation,
          Optional.ofNullable(key).map(Object::toString),
          explanation.apply(label(from), label(to)));
    }
  }

  Finding build(AnomalyType type, long count, String summary) {
    Finding built = builder.build(type.title, summary);
    return new Finding(
        type.key,
        type.title,
        built.summary(),
        count,
        built.witnesses(),
        built.dependencies().stream().distinct().toList());
  }
}
