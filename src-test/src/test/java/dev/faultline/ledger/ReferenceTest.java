package dev.faultline.ledger;

import static dev.faultline.ledger.Reference.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * The product's figures are those of the {@link Reference}, over random scenarios of every
 * protocol. {@code -Dfaultline.reference.scenarios=112} draws that many for each.
 */
@Tag("system")
class ReferenceTest {
  private static final int SCENARIOS = Integer.getInteger("faultline.reference.scenarios", 6);

  static List<String> protocols() {
    return Run.PROTOCOLS.names();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void agreesWithFullAndSummaryHistory(String protocol, @TempDir Path folder) {
    List<String> failures = new ArrayList<>();
    for (int seed = 1; seed <= SCENARIOS; seed++) {
      Case drawn = Case.draw(protocol, seed);
      Run full = Run.of(drawn.yaml(true));
      Reference reference = reference(drawn, full, full.history(folder));
      for (Run run : List.of(full, Run.of(drawn.yaml(false)))) {
        List<String> found = new ArrayList<>(Differences.of(reference, run, drawn.gates()));
        found.addAll(contradictions(run));
        if (!found.isEmpty()) {
          failures.add(found + " in\n" + drawn.yaml(run.completed().result().hasHistory()));
          break;
        }
      }
    }

    assertThat(failures).isEmpty();
  }

  @Test
  void noticesAMissingOperation(@TempDir Path folder) {
    Case drawn = Case.draw("raft", 1);
    Run run = Run.of(drawn.yaml(true));
    Reference reference = reference(drawn, run, run.history(folder).stream().skip(1).toList());

    assertThat(Differences.of(reference, run, drawn.gates()))
        .anyMatch(difference -> difference.startsWith("/ledger/due"));
  }

  private static Reference reference(Case drawn, Run run, List<Line> history) {
    return new Reference(
        history,
        run.completed().result().faults(),
        drawn.duration() * MILLI,
        drawn.warmUp() * MILLI,
        drawn.timeout() * MILLI);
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
