package dev.faultline.sweep;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Place;
import dev.faultline.simulation.Retention;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Loads the scenario of every point of a grid up front, so that errors show before any run. */
public final class SweepPointLoader {
  private static final Pattern SPAN = Pattern.compile("[^=]*=[0-9][^:]*\\.\\.[0-9][^:]*");

  private final Protocols protocols;
  private final Function<Scenario, String> code;
  private final ScenarioLoader loader;

  /** Lets grid points share equal workloads, each of which may list a million arrival times. */
  private final Map<WorkloadSettings, WorkloadSettings> workloads = new HashMap<>();

  /**
   * Creates a loader for scenarios that may name code themselves, so that its hash depends on them.
   *
   * @param listener receives the diagnostics of {@link ScenarioLoader}, for each point
   */
  public SweepPointLoader(
      Protocols protocols, Function<Scenario, String> code, Consumer<Diagnostic> listener) {
    this.loader = new ScenarioLoader(protocols).reportingTo(listener);
    this.protocols = protocols;
    this.code = code;
  }

  /**
   * Loads the scenario of every point of the grid, and returns the points with the x-axis varying
   * fastest.
   *
   * @param settings overrides for all points
   * @throws ScenarioException when the scenario of a point cannot be used
   */
  public List<Point> load(Path file, List<String> settings, Grid grid) {
    List<Point> points = new ArrayList<>();
    for (List<String> values : grid.combinations()) {
      List<String> varied = grid.overrides(values);
      List<String> overrides = Stream.concat(settings.stream(), varied.stream()).toList();
      Scenario scenario = scenario(file, overrides, varied);
      ScheduleSupport.refuseToMeasure(scenario, "sweep");
      points.add(
          new Point(
              values, points.size() % grid.pointsPerLine(), overrides, scenario, digest(scenario)));
    }
    requireEffect(grid, points);
    return points;
  }

  private static void requireEffect(Grid grid, List<Point> points) {
    boolean isListed = points.stream().noneMatch(point -> point.scenario().drawsOperations());
    for (Axis axis : grid.axes()) {
      if (axis.path().equals(ExploreSection.KEY)
          || axis.path().startsWith(ExploreSection.KEY + ".")) {
        throw new ScenarioException(
            "--vary " + axis.path() + ": only the command explore reads this section");
      }
      if (axis.path().split("[.\\[]", 2)[0].equals(DiagnosticPolicy.KEY)) {
        throw new ScenarioException(
            "--vary " + axis.path() + ": this section is the same for all points; use --set");
      }
      if (isListed && axis.affectsGenerator()) {
        throw new ScenarioException(
            "--vary "
                + axis.path()
                + ": the scenario lists its operations, so no load is generated; remove 'operations' from it");
      }
    }
  }

  private Scenario scenario(Path file, List<String> overrides, List<String> varied) {
    try {
      return loader
          .load(file, overrides)
          .withoutExploreSection()
          .keeping(Retention.SUMMARY)
          .edited(draft -> draft.workload = draft.workload.map(this::shared));
    } catch (ScenarioException e) {
      throw attributeToPoint(e, varied);
    }
  }

  private WorkloadSettings shared(WorkloadSettings workload) {
    return workloads.computeIfAbsent(workload, first -> first);
  }

  /**
   * Rewrites a scenario loading error so that it names the {@code --vary} values of the grid point.
   * The loader reports every override as {@code --set}.
   */
  private static ScenarioException attributeToPoint(ScenarioException error, List<String> varied) {
    for (String value : varied) {
      Optional<String> problem = error.problemAt(Overrides.place(value));
      if (problem.isPresent()) {
        return new ScenarioException(
            new InputException(Place.whole("--vary " + value), problem.get() + rangeHint(value)));
      }
    }
    String values = String.join(" ", varied).replaceAll("[\\s\\p{Cntrl}]+", " ");
    return varied.isEmpty()
        ? error
        : new ScenarioException(error.getMessage() + " (with " + values + ")");
  }

  private static String rangeHint(String refused) {
    return SPAN.matcher(refused).matches()
        ? "; for a range of N values add :N, as in " + refused + ":5"
        : "";
  }

  /** Hashes the printed scenario, which includes all defaults and the contents of data files. */
  private String digest(Scenario scenario) {
    Scenario essence = scenario.withSeed(0).edited(draft -> draft.about = "");
    return new Digest()
        .add(code.apply(scenario))
        .add(new ScenarioWriter(protocols).printWithSecrets(essence))
        .finish();
  }
}
