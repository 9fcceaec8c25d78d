package dev.faultline.servicelevel;

import dev.faultline.figures.MetricSubject;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A set of operations that can have an outage of its own. An absent component selects all.
 *
 * @param operation the name of a kind of operation, or {@link #READ} or {@link #WRITE}
 * @param part what the system says that the operations belong to
 * @param place the region or zone of their clients
 */
public record OperationSubject(
    Optional<String> operation, Optional<MetricSubject> part, Optional<String> place) {
  public static final String READ = "read";
  public static final String WRITE = "write";

  public static final OperationSubject ALL =
      new OperationSubject(Optional.empty(), Optional.empty(), Optional.empty());

  public boolean isAll() {
    return equals(ALL);
  }

  /** Returns whether every operation of the other subject belongs to this one. */
  public boolean includes(OperationSubject other) {
    return (operation.isEmpty() || operation.equals(other.operation))
        && (part.isEmpty() || part.equals(other.part))
        && (place.isEmpty() || place.equals(other.place));
  }

  /**
   * Returns a short name: {@code shard 2, write, clients in east-us}, or {@code all operations}.
   */
  public String name() {
    return nameWith(OperationSubject::name);
  }

  /** Like {@link #name()}, with another name for its part. */
  String nameWith(Function<MetricSubject, String> partName) {
    return isAll()
        ? "all operations"
        : String.join(
            ", ",
            Stream.of(part.map(partName), operation, place.map(where -> "clients in " + where))
                .flatMap(Optional::stream)
                .toList());
  }

  static String name(MetricSubject part) {
    return part.kind() + " " + part;
  }
}
