package dev.faultline.comparison;

import dev.faultline.scenario.Scenario;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.workload.Pacing;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The sections of a scenario that the runs of a comparison share, and those that they do not. */
public final class SharedComparisonConditions {
  private record Section(String key, Function<Scenario, Object> value) {
    boolean differs(Scenario one, Scenario other) {
      return !value.apply(one).equals(value.apply(other));
    }
  }

  /** No variant may change these. */
  private static final List<Section> FIXED =
      List.of(
          new Section("seed", Scenario::seed),
          new Section("duration", Scenario::duration),
          new Section("operations", Scenario::operations),
          new Section("faults", Scenario::faults));

  private static final Section WORKLOAD = new Section("workload", Scenario::workload);

  /** Every file takes these from the first too, but a variant may change them. */
  private static final List<Section> INHERITED =
      List.of(
          new Section(Pacing.KEY, scenario -> scenario.extensions().get(Pacing.class)),
          new Section("randomness", Scenario::randomness),
          new Section("measure", Scenario::measure),
          new Section("history", Scenario::retention),
          new Section("recovery", Scenario::recovery));

  private static final List<Section> OWN =
      List.of(
          new Section("servers", scenario -> scenario.system().nodes()),
          new Section("spares", scenario -> scenario.system().spares()),
          new Section("network", Scenario::network),
          new Section("disk", Scenario::disk),
          new Section("clocks", Scenario::clocks),
          new Section("slo", scenario -> scenario.extensions().get(ServiceLevelObjective.class)),
          new Section("semantics", Scenario::semantics));

  private SharedComparisonConditions() {}

  /** Returns the keys of the sections that every file takes from the first. */
  static List<String> keys() {
    return shared().map(Section::key).toList();
  }

  /** Returns those of {@link #keys} in which two scenarios differ. */
  static List<String> differences(Scenario one, Scenario other) {
    return differing(shared(), one, other);
  }

  /** Returns the keys of the sections that a variant may not change, but in which it differs. */
  static List<String> fixedDifferences(Scenario first, Scenario variant) {
    return differing(Stream.concat(FIXED.stream(), Stream.of(WORKLOAD)), first, variant);
  }

  /**
   * Returns the sections in which a scenario differs from the first, except protocol, config and
   * the {@linkplain WorkloadDifferenceFinder work} that it does. The workload can be one of them,
   * because its defaults depend on the system.
   */
  public static List<String> ownSections(Scenario first, Scenario other) {
    return differing(
        Stream.of(OWN, List.of(WORKLOAD), INHERITED).flatMap(List::stream), first, other);
  }

  private static Stream<Section> shared() {
    return Stream.of(FIXED, List.of(WORKLOAD), INHERITED).flatMap(List::stream);
  }

  private static List<String> differing(Stream<Section> sections, Scenario one, Scenario other) {
    return sections.filter(section -> section.differs(one, other)).map(Section::key).toList();
  }
}
