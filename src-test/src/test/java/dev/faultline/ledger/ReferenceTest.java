package dev.faultline.ledger;

import static dev.faultline.ledger.Reference.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.library.BuiltInModels;
import dev.faultline.trace.TraceEntry.Reported;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * The product's figures are those of the {@link Reference} and the {@link FactReference}, over
 * random scenarios of every protocol. {@code -Dfaultline.reference.scenarios=112} draws that many
 * for each.
 */
@Tag("system")
class ReferenceTest {
  private static final int SCENARIOS = Integer.getInteger("faultline.reference.scenarios", 6);

  /** Only these protocols report the counts, so they get twice as many scenarios. */
  private static final Map<String, String> COUNTS =
      Map.of("balancer", "executedTwice", "primary-backup", "writesLost");

  static List<String> protocols() {
    return BuiltInModels.names();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void agreesWithFullAndSummaryHistory(String protocol, @TempDir Path folder) {
    String count = COUNTS.get(protocol);
    List<JsonNode> faults =
        compare(draw(protocol, count == null ? SCENARIOS : 2 * SCENARIOS), folder).stream()
            .flatMap(run -> run.json().path("faults").valueStream())
            .toList();

    if (count != null) {
      assertThat(faults).as(count).anyMatch(fault -> fault.path(count).asLong(0) > 0);
      assertThat(faults.stream().map(fault -> fault.path("detect").asString()))
          .contains("measured", "unnoticed");
      assertThat(faults.stream().map(fault -> fault.path("kind").asString()))
          .containsAnyOf("drop", "delay", "duplicate", "corrupt");
    }
  }

  /** Random scenarios expose these flaws often. */
  @ParameterizedTest
  @CsvSource({"balancer, B08", "primary-backup, A01", "saga, T12", "two-phase-commit, T20"})
  void agreesWhereAViolationStopsTheRun(String protocol, String flaw, @TempDir Path folder) {
    List<Case> cases = draw(protocol, SCENARIOS).stream().map(it -> it.withFlaw(flaw)).toList();

    assertThat(compare(cases, folder)).anyMatch(Run::wasStopped);
  }

  private static List<Case> draw(String protocol, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(seed -> Case.draw(protocol, seed)).toList();
  }

  /** Asserts that the figures agree, and returns the runs that were compared. */
  private static List<Run> compare(List<Case> cases, Path folder) {
    List<Run> compared = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Case drawn : cases) {
      List<Reported> trace = new ArrayList<>();
      Run full = Run.traced(drawn, trace);
      List<Line> history = full.history(folder);
      compared.add(full);
      Reference reference = reference(drawn, full, history);
      for (Run run : List.of(full, Run.summarised(drawn))) {
        List<String> found =
            new ArrayList<>(Differences.of(reference, facts(full, trace), run, drawn.gates()));
        found.addAll(contradictions(run));
        if (!found.isEmpty()) {
          failures.add(found + " in\n" + drawn.yaml(run.completed().result().hasHistory()));
          break;
        }
      }
    }
    assertThat(failures).isEmpty();
    return compared;
  }

  @Test
  void noticesAMissingOperation(@TempDir Path folder) {
    Case drawn = Case.draw("raft", 1);
    List<Reported> trace = new ArrayList<>();
    Run run = Run.traced(drawn, trace);
    Reference reference = reference(drawn, run, run.history(folder).stream().skip(1).toList());

    assertThat(Differences.of(reference, facts(run, trace), run, drawn.gates()))
        .anyMatch(difference -> difference.startsWith("/ledger/due"));
  }

  private static FactReference facts(Run run, List<Reported> trace) {
    return new FactReference(trace, run.faults(), run.completed().result().duration());
  }

  private static Reference reference(Case drawn, Run run, List<Line> history) {
    return new Reference(
        history,
        run.completed().result().faults(),
        drawn.duration() * MILLI,
        drawn.warmUp() * MILLI,
        drawn.timeout() * MILLI,
        run.completed().scenario().workload().orElseThrow().closedLoops(),
        run.json().path("saturated").isString());
  }

  /** What must hold whatever the definitions say in detail. */
  private static List<String> contradictions(Run run) {
    List<String> found = new ArrayList<>();
    JsonNode faults = run.json().path("faults");
    double threshold = run.json().at("/availability/outageThresholdMillis").asDouble();
    for (JsonNode outage : run.json().at("/availability/outages")) {
      if (faults.valueStream().allMatch(ReferenceTest::hasNoDip)) {
        found.add("no fault has a dip, but there is the outage " + outage);
      }
      for (JsonNode fault : faults) {
        double from = Math.max(millis(outage, "from"), millis(fault, "from"));
        double to = Math.min(millis(outage, "to"), millis(fault, "until"));
        if (hasNoDip(fault) && !fault.path("overlaps").asBoolean() && to - from >= threshold) {
          found.add(fault.path("id") + " has no dip beside the outage " + outage);
        }
      }
    }
    return found;
  }

  private static boolean hasNoDip(JsonNode fault) {
    return List.of("no dip", "untold").contains(fault.path("recover").asString());
  }

  private static double millis(JsonNode span, String end) {
    return span.required(end + "Millis").asDouble();
  }
}
