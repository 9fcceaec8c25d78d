package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.span;
import static dev.faultline.family.services.importer.Imports.traces;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.family.services.importer.ScenarioImporter.Imported;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Without load, an imported scenario is as fast as its traces, or a warning says how fast it is.
 */
class TracedLatencyProperties {

  private static final Pattern PREDICTION = Pattern.compile("will take about ([0-9.]+) (m?s)");

  @Property(tries = 15, shrinking = ShrinkingMode.OFF)
  void oneTraceIsReproduced(@ForAll long seed) {
    Requests requests = new Requests(seed);
    double recorded = requests.add();
    Imported imported = traces(requests.spans.toString());

    assertThat(imported.warnings()).isEmpty();
    assertThat(meanMillis(imported, "1s")).isCloseTo(recorded, withinPercentage(2));
  }

  @Property(tries = 10, shrinking = ShrinkingMode.OFF)
  void theMeanOfManyTracesIsReproducedOrPredicted(@ForAll long seed) {
    Requests requests = new Requests(seed);
    double recorded = 0;
    for (int request = 0; request < 10; request++) {
      recorded += requests.add() / 10.0;
    }
    Imported imported = traces(requests.spans.toString());
    double expected =
        PREDICTION
            .matcher(imported.warnings().toString())
            .results()
            .mapToDouble(found ->
                Double.parseDouble(found.group(1)) * (found.group(2).equals("s") ? 1000 : 1))
            .findFirst()
            .orElse(recorded);

    assertThat(meanMillis(imported, "8s")).isCloseTo(expected, withinPercentage(20));
  }

  private static double meanMillis(Imported imported, String duration) {
    Protocols protocols = Protocols.installed();
    List<String> overrides =
        List.of("faults=[]", "recovery=false", "workload.rate=20/s", "duration=" + duration);
    PreparedRun run =
        new ScenarioLoader(protocols)
            .parse(imported.text(), "imported", overrides)
            .keeping(Retention.FULL)
            .prepare(protocols);
    return new Simulation(run.deployment(), run.settings(), run.options())
        .run().history().stream()
            .filter(operation -> operation.outcome() instanceof Outcome.Ok<?>)
            .mapToDouble(operation -> (double) (operation.completed() - operation.invoked()) / 1e6)
            .average()
            .orElseThrow();
  }

  /** Requests with one random tree of calls. The times of each share a factor, as under load. */
  private static final class Requests {
    private final StringBuilder spans = new StringBuilder();
    private final long seed;
    private final Random times;
    private int ids;
    private int slowdown;

    Requests(long seed) {
      this.seed = seed;
      this.times = new Random(seed);
    }

    /** Adds a request, and returns how many milliseconds it took. */
    int add() {
      slowdown = 1 + times.nextInt(4);
      return serve(new Random(seed), 0, "svc", 1) - 1;
    }

    private int pause() {
      return slowdown * (1 + times.nextInt(6));
    }

    private int serve(Random shape, int parent, String service, int from) {
      int id = ++ids;
      int calls = service.length() > 4 ? 0 : shape.nextInt(parent == 0 ? 1 : 0, 4);
      boolean isParallel = shape.nextBoolean();
      int start = from + pause();
      int end = start;
      for (int call = 0; call < calls; call++) {
        end =
            Math.max(
                end,
                call(shape, id, service, service + (char) ('a' + call), isParallel ? start : end));
      }
      spans.append(span(id, parent, "SERVER", service, "get", from, end, ""));
      return end;
    }

    /** A call has a client span, a server span, or both. */
    private int call(Random shape, int parent, String caller, String callee, int from) {
      int form = shape.nextInt(4);
      if (form == 0) {
        return serve(shape, parent, callee, from);
      }
      int id = ++ids;
      int end = form == 1 ? from + pause() : serve(shape, id, callee, from + pause()) + pause();
      spans.append(
          span(
              id,
              parent,
              "CLIENT",
              caller,
              "get",
              from,
              end,
              form == 1 ? "'peer.service':'" + callee + "'" : ""));
      return end;
    }
  }
}
