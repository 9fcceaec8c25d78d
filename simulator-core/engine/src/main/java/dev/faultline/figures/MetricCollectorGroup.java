package dev.faultline.figures;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.values.BuiltInCode;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The collectors of one run. It passes each fact to those that observe it. A user's collector that
 * throws in any other call has its metrics unmeasured, since the run has its verdict by then.
 */
public final class MetricCollectorGroup {
  private final List<Member> members;
  private final PerClassCache<MetricCollector[]> routes = new PerClassCache<>(this::route);
  private Optional<LazyMeasurements.WriteMetrics> writes = Optional.empty();

  /**
   * Creates a group. Of several collectors that count lost or duplicate writes, the last is used.
   *
   * @throws IllegalStateException if two metrics have the same name
   */
  public MetricCollectorGroup(List<? extends MetricCollector> collectors) {
    this.members = collectors.stream().map(Member::new).toList();
    requireDistinctNames(collectors);
    for (MetricCollector collector : collectors) {
      if (collector instanceof LostWritesMetricCollector losses) {
        Optional<Metric> earlier = writes.flatMap(LazyMeasurements.WriteMetrics::duplicated);
        writes =
            Optional.of(
                new LazyMeasurements.WriteMetrics(
                    losses.lostWrites(),
                    losses.duplicateWrites().or(() -> earlier),
                    losses.writeNoun()));
      }
    }
  }

  private static void requireDistinctNames(List<? extends MetricCollector> collectors) {
    List<String> names = new ArrayList<>();
    collectors.forEach(each -> each.metrics().forEach(metric -> names.add(metric.name())));
    if (new HashSet<>(names).size() < names.size()) {
      throw new IllegalStateException("two figures have the same key: " + names);
    }
  }

  public List<MetricCollector> collectors() {
    return members.stream().map(member -> member.collector).toList();
  }

  private MetricCollector[] route(Class<?> fact) {
    return members.stream()
        .filter(member ->
            member.observed.stream().anyMatch(type -> FaultStarted.isObserved(type, fact)))
        .map(member -> member.collector)
        .toArray(MetricCollector[]::new);
  }

  /** Returns whether any collector observes the facts of a class. */
  public boolean observes(Class<?> fact) {
    return routes.get(fact).length > 0;
  }

  public void on(Fact fact, NodeId node, long time) {
    for (MetricCollector collector : routes.get(fact.getClass())) {
      collector.on(fact, node, time);
    }
  }

  public void onOperation(long scheduled, long ended, boolean succeeded) {
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      try {
        member.collector.onOperation(scheduled, ended, succeeded);
      } catch (RuntimeException thrown) {
        member.failed("onOperation", thrown);
      }
    }
  }

  /** Calls the method with this name on each collector of a type. */
  public <T> void forEach(Class<T> type, String method, Consumer<T> call) {
    for (Member member : members) {
      try {
        if (type.isInstance(member.collector)) {
          call.accept(type.cast(member.collector));
        }
      } catch (RuntimeException thrown) {
        member.failed(method, thrown);
      }
    }
  }

  /** Returns the measurements of a run that ended at this time. */
  public LazyMeasurements measure(long end) {
    return new LazyMeasurements(
        members.stream().<Supplier<Measurements>>map(each -> () -> each.measure(end)).toList(),
        writes);
  }

  private static final class Member {
    final MetricCollector collector;
    final List<Class<? extends Fact>> observed;
    private @Nullable String firstFailure;

    Member(MetricCollector collector) {
      this.collector = collector;
      this.observed = List.copyOf(collector.observes());
    }

    Measurements measure(long end) {
      if (firstFailure == null) {
        try {
          return Objects.requireNonNull(collector.measure(end), "measure() must not return null");
        } catch (RuntimeException thrown) {
          failed(collector instanceof DiagnosticCollectorAdapter ? "diagnose" : "measure", thrown);
        }
      }
      String reason = Objects.requireNonNull(firstFailure);
      List<MetricValue> values =
          collector.metrics().stream().map(metric -> metric.unmeasured(reason)).toList();
      return new Measurements(values, List.of())
          .withDiagnostics(List.of(CommonDiagnostics.COLLECTOR_FAILED.of(reason)));
    }

    /** A bug in one of our own collectors is an internal error, whether or not a gate reads it. */
    void failed(String method, RuntimeException thrown) {
      Object source =
          collector instanceof DiagnosticCollectorAdapter adapter ? adapter.collector() : collector;
      if (BuiltInCode.includes(source)) {
        throw thrown;
      }
      if (firstFailure == null) {
        String place =
            Stream.of(thrown.getStackTrace()).findFirst().map(at -> " at " + at).orElse("");
        firstFailure = source.getClass().getName() + "." + method + "() threw " + thrown + place;
      }
    }
  }
}
