package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;

/**
 * A released spelling of the gate {@code figure}, such as {@code { log: { group: billing, stall: "<
 * 5s" } }}. It limits the metrics whose {@link MetricAlias} has its key as the namespace. Found
 * through {@link ServiceLoader}; implement it with a record, because scenarios compare their gates.
 */
public interface MetricThresholdAlias {
  /**
   * A figure that the gate can limit.
   *
   * @param unit a duration, a share, a rate, or a count or ratio
   * @param about its description in the schema
   * @param subject the keys that give the {@linkplain dev.faultline.figures.MetricSubject#names
   *     names of the subject}, in their order
   */
  record Limit(String key, MetricUnit unit, String about, List<SubjectKey> subject) {}

  /** A key that names the subject. Without an optional one, the gate limits the whole system. */
  record SubjectKey(String key, String about, boolean isRequired) {}

  /** Returns the installed aliases, in the order of their keys. */
  static List<MetricThresholdAlias> installed() {
    final class Holder {
      static final List<MetricThresholdAlias> ALL =
          ServiceLoader.load(
                  MetricThresholdAlias.class, MetricThresholdAlias.class.getClassLoader())
              .stream()
              .map(ServiceLoader.Provider::get)
              .sorted(Comparator.comparing(MetricThresholdAlias::key))
              .toList();
    }
    return Holder.ALL;
  }

  /** Returns the key in scenarios, which begins the names of the checks. */
  String key();

  /** Returns the sentence that describes the gate in the schema and the manual. */
  String about();

  /** Returns what an error message says was expected, with an example. */
  String what();

  /** Returns what follows the name of a protocol that lacks these metrics: "has no call graph". */
  String absence();

  List<Limit> limits();

  /** Returns whether its metrics need the history, which a run then keeps. */
  default boolean readsHistory() {
    return false;
  }

  /** Returns the one of the {@link #limits} with this key. */
  default Limit limitWithKey(String key) {
    return limits().stream().filter(each -> each.key().equals(key)).findFirst().orElseThrow();
  }

  /** Returns the key of the metric that a limit reads, which may depend on its direction. */
  default String metricKey(String key, Threshold.Comparison comparison) {
    return key;
  }

  /** Returns why a violation of this gate is inconclusive, if it is. */
  default Optional<String> doubtOfViolation(MetricThreshold gate, Ending ending) {
    return Optional.empty();
  }

  /** Returns the evaluations that a decided check reports, if they are not the value's sample. */
  default OptionalLong evaluations(MetricThreshold gate, Ending ending) {
    return OptionalLong.empty();
  }

  /** Returns whether the gate bounds the clients' losses, as {@code availability} does. */
  default boolean boundsLosses(MetricThreshold gate) {
    return false;
  }
}
