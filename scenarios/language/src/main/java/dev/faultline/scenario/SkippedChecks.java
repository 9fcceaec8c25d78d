package dev.faultline.scenario;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.values.About;
import dev.faultline.values.Sections;
import dev.faultline.values.SpellingSuggestion;
import java.util.List;
import java.util.stream.Stream;

/**
 * The section {@code skipChecks} of a scenario.
 *
 * @param names consistency models, invariants, gates, or the protocol for all its invariants
 */
@About("The consistency models, invariants and gates that are not checked.")
public record SkippedChecks(List<String> names) {

  public static final String KEY = "skipChecks";

  private static final String WHAT =
      "a consistency model of this service, the protocol, one of its invariants, or a gate in 'checks'";

  static final Codec<SkippedChecks> CODEC =
      Codecs.listOrNone(Codecs.TEXT, "a list of checks")
          .as(SkippedChecks::new, SkippedChecks::names);

  public SkippedChecks {
    names = names.stream().distinct().toList();
  }

  /** Returns the section among those of a scenario; it is empty if there is none. */
  public static SkippedChecks in(Sections sections) {
    return sections.get(SkippedChecks.class).orElse(new SkippedChecks(List.of()));
  }

  /** Returns a copy of a scenario's sections in which these checks are skipped too. */
  public static Sections add(Sections sections, List<String> more) {
    return more.isEmpty()
        ? sections
        : sections.with(
            new SkippedChecks(Stream.concat(in(sections).names.stream(), more.stream()).toList()));
  }

  /** Returns whether a check is named; {@code latency} also names the gate {@code latency.p99}. */
  boolean includes(String check) {
    return names.stream().anyMatch(name -> check.equals(name) || check.startsWith(name + "."));
  }

  /** Returns whether a check is named, or is an invariant of a protocol that is. */
  public boolean includes(String check, AvailableChecks available) {
    boolean isInvariant = check.contains("/") && !available.ofService().contains(check);
    return includes(check) || (isInvariant && includes(available.protocol()));
  }

  /**
   * Returns a list without these checks. The protocol stays, so that the list is never empty; its
   * invariants are skipped when a run is prepared.
   */
  public List<Check> removeFrom(List<Check> checks) {
    return checks.stream()
        .filter(check -> check instanceof Check.Rules || !includes(check.name()))
        .toList();
  }

  /** Returns a copy with only the names that a file of this system may state without its gates. */
  SkippedChecks within(AvailableChecks available) {
    return new SkippedChecks(names.stream().filter(name -> isKnown(name, available)).toList());
  }

  /**
   * An invariant may exist only with other settings, as in a sweep. A scenario without a workload
   * has no models, but the seeds of its campaigns do.
   */
  private static boolean isKnown(String name, AvailableChecks available) {
    return available.names().contains(name)
        || (name.startsWith(available.protocol() + "/")
            && SpellingSuggestion.typoOf(name, available.names()).isEmpty())
        || (available.models().isEmpty() && ConsistencyModel.named(name).isPresent());
  }

  /** Refuses the first entry of the written section that names no check of the system. */
  public static void refuseUnknown(Value section, Scenario read, AvailableChecks available) {
    List<String> gates = read.thresholds().stream().map(Validation::name).toList();
    for (Value entry : section.items(CODEC)) {
      String name = Codecs.TEXT.read(entry);
      if (name.equals("liveness")) {
        throw entry.error("liveness is part of the recovery phase; set 'recovery: false' instead");
      }
      if (!isKnown(name, available)
          && gates.stream().noneMatch(new SkippedChecks(List.of(name))::includes)) {
        throw entry.unknownWord(
            WHAT, Stream.concat(available.names().stream(), gates.stream()).toList());
      }
    }
  }
}
