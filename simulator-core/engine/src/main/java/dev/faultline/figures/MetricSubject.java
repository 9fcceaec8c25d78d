package dev.faultline.figures;

import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The part of a system that a metric is about, such as a topic, or an edge between services. */
@API(status = API.Status.STABLE)
public final class MetricSubject {
  /** Separates the names of a subject that has several, in outputs and in gates. */
  @API(status = API.Status.INTERNAL)
  public static final String SEPARATOR = "->";

  /** The subject of a metric about the whole system. It has no kind and no names. */
  public static final MetricSubject SYSTEM = new MetricSubject("", List.of());

  private final String kind;
  private final List<String> names;

  private MetricSubject(String kind, List<String> names) {
    this.kind = kind;
    this.names = names;
  }

  /**
   * Returns a subject: {@code of("topic", "orders")} or {@code of("edge", "api", "db")}.
   *
   * @param kind a noun in the singular; the summary has one table for each kind
   */
  public static MetricSubject of(String kind, String... names) {
    if (kind.isBlank() || names.length == 0) {
      throw new IllegalArgumentException(
          "MetricSubject.of needs a kind and at least one name, as in of(\"topic\", \"orders\"); got '"
              + kind
              + "' and "
              + names.length
              + " names");
    }
    return new MetricSubject(kind, List.of(names));
  }

  public String kind() {
    return kind;
  }

  public List<String> names() {
    return names;
  }

  public boolean isSystem() {
    return names.isEmpty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MetricSubject that
        && kind.equals(that.kind)
        && names.equals(that.names);
  }

  @Override
  public int hashCode() {
    return 31 * kind.hashCode() + names.hashCode();
  }

  /** Returns the names as a gate's key {@code of} takes them: {@code api -> db}. */
  @Override
  public String toString() {
    return String.join(" " + SEPARATOR + " ", names);
  }
}
