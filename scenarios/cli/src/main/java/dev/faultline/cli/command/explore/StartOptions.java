package dev.faultline.cli.command.explore;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.prefix.PrefixConverter;
import dev.faultline.explore.prefix.RunPrefix;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.RunOptions;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options that say where a search starts: with a scenario, or after an event of a run. */
final class StartOptions {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SCENARIO",
      description = ScenarioOptions.SCENARIO_HELP + ";%nwith --from, it supplies only the bounds")
  private @Nullable String scenario;

  @Mixin private RunOptions run;

  @Option(
      names = "--from",
      paramLabel = "FAILURE",
      description = "starts within the run of this failure, recording or scenario")
  private @Nullable String from;

  @Option(
      names = "--event",
      paramLabel = "N",
      description = "the event of that run after which the search starts")
  private @Nullable Long event;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns the options of the scenario whose system is searched. */
  ScenarioOptions options() {
    require(from == null || event != null, "--from: expected --event N as well");
    require(event == null || from != null, "--event: expected --from FAILURE as well");
    require(from != null || scenario != null, "expected a SCENARIO, or --from FAILURE --event N");
    return ScenarioOptions.of(from != null ? from : Objects.requireNonNull(scenario), run);
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), problem);
    }
  }

  /**
   * Returns the selected scenario, or with {@code --from} the beginning of its run.
   *
   * @param found receives the diagnostics of that beginning
   */
  Scenario scenario(
      CliEnvironment environment,
      SelectedScenario selected,
      boolean beyondBudget,
      Duration hangTimeout,
      Consumer<Diagnostic> found) {
    if (event == null) {
      return selected.scenario();
    }
    long last = event;
    Scenario original =
        options().overrides().isEmpty() ? selected.scenario() : selected.withoutOverrides();
    Scenario changed = toSearch(environment, selected, found);
    try {
      RunPrefix prefix =
          WatchdogTaskRunner.call(
              hangTimeout,
              watchdog ->
                  new PrefixConverter(selected.protocols(), beyondBudget, watchdog)
                      .convert(original, changed, options().overrides(), last));
      prefix.diagnostics().forEach(found);
      return prefix.scenario();
    } catch (NotExplorableException e) {
      throw new ScenarioException(from + ": " + e.getMessage());
    }
  }

  private Scenario toSearch(
      CliEnvironment environment, SelectedScenario selected, Consumer<Diagnostic> found) {
    Scenario changed = selected.scenario();
    if (scenario == null) {
      return changed;
    }
    ExploreSection bounds = boundsOf(scenario, environment, selected, found);
    return changed.edited(draft -> draft.extensions = draft.extensions.with(bounds));
  }

  private ExploreSection boundsOf(
      String file,
      CliEnvironment environment,
      SelectedScenario selected,
      Consumer<Diagnostic> found) {
    Scenario bounded =
        new ScenarioLoader(selected.protocols())
            .load(environment.findScenario(file), overridesOfBounds());
    if (!bounded.system().equals(selected.scenario().system())) {
      found.accept(
          CommonDiagnostics.INPUT_READ
              .of(
                  file
                      + " supplies only the bounds; the system is that of --from, which --set changes")
              .withSubject(file));
    }
    return bounded
        .extensions()
        .get(ExploreSection.class)
        .orElseThrow(() ->
            new ScenarioException(
                file + ": expected a section 'explore', which is all that --from takes from it"));
  }

  private List<String> overridesOfBounds() {
    return options().overrides().stream()
        .filter(each -> each.startsWith(ExploreSection.KEY))
        .toList();
  }
}
