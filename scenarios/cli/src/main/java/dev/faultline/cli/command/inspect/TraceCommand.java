package dev.faultline.cli.command.inspect;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.Execution;
import dev.faultline.output.record.TraceFormat;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.VirtualTimeConverter;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code trace} command: prints the steps of a run. */
@Command(
    name = "trace",
    description = {
      "Prints the steps of a run, as text or for a visualization tool.",
      "It reruns the scenario, up to the first violation if there is one."
    },
    exitCodeList = {
      "0:the steps were printed, whatever the verdict of the run",
      "1:code hung or exited",
      "4:a node or type of the filters does not occur in the run",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Formats:",
      "  text      one step per line",
      "  jsonl     one JSON object per line, as in trace.jsonl",
      "  mermaid   a sequence diagram, for Markdown pages and mermaid.live",
      "  shiviz    a log with vector clocks, for bestchai.bitbucket.io/shiviz",
      "  perfetto  a timeline, for ui.perfetto.dev",
      "",
      "Examples:",
      "  faultline trace raft/minority-partition --from 10s --to 10.2s --node n1",
      "  faultline trace raft/minority-partition --to 1s --format perfetto > run.json",
      "  faultline trace raft/flaw-r04-forgotten-vote --explain --format mermaid"
    })
public final class TraceCommand implements Callable<Integer> {
  /** The most trace entries to print; visualization tools take minutes to load more. */
  private static final int MAX_ENTRIES = 500_000;

  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Mixin private HangTimeoutOption hangTimeout;

  @Option(
      names = "--format",
      paramLabel = "NAME",
      description = "text, jsonl, mermaid, shiviz or perfetto (default: text)")
  private TraceFormat.Name format = TraceFormat.Name.TEXT;

  @Option(
      names = "--from",
      paramLabel = "T",
      converter = VirtualTimeConverter.class,
      description = "only steps from this time on")
  private @Nullable Duration from;

  @Option(
      names = "--to",
      paramLabel = "T",
      converter = VirtualTimeConverter.class,
      description = "only steps before this time")
  private @Nullable Duration to;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "only steps that involve this node; can be repeated")
  private List<String> nodes = List.of();

  @Option(
      names = "--type",
      paramLabel = "NAME",
      description = "only messages, timers and facts of this type; can be repeated")
  private List<String> types = List.of();

  @Option(
      names = "--without",
      paramLabel = "NAME",
      description = "hides messages, timers and facts of this type; can be repeated")
  private List<String> hidden = List.of();

  @Option(
      names = "--explain",
      description = "only the steps that led to the violation, as in 'explain'")
  private boolean explain;

  @Spec private CommandSpec spec;

  public TraceCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    SelectedScenario selected =
        new SelectedScenario(environment, options, hangTimeout.duration()).reproducing(environment);
    environment.report(selected.diagnosticsForInspection());
    TraceFilter filter = new TraceFilter(from, to, nodes, types, hidden);

    List<TraceEntry> entries = new ArrayList<>();
    try (DelayedProgressBar bar = environment.startTask("running")) {
      WatchdogTaskRunner.call(
          hangTimeout.duration(),
          listener -> {
            Execution execution =
                new Execution(selected.scenario(), selected.protocols(), false)
                    .withListener(listener);
            Consumer<TraceEntry> sink =
                entry -> {
                  if (filter.keeps(entry) && entries.size() <= MAX_ENTRIES) {
                    entries.add(entry);
                  }
                };
            if (explain) {
              ExplanationStepSelector.of(execution, bar).forEach(sink);
            } else {
              execution.runUntil(() -> entries.size() > MAX_ENTRIES || filter.isDone(), sink, bar);
            }
            return entries.size();
          });
    }
    if (entries.size() > MAX_ENTRIES) {
      throw new ParameterException(
          spec.commandLine(),
          "more than " + MAX_ENTRIES + " steps to show: select fewer with --from, --to and --node");
    }
    if (filter.unseen().isPresent()) {
      environment.complain("faultline: " + filter.unseen().get());
      return ExitCode.NOTHING_MATCHED;
    }
    if (explain && entries.isEmpty()) {
      environment.complain(
          "faultline: no single step explains this run; 'explain' describes it in words");
    }
    print(entries);
    environment.out().flush();
    return ExitCode.AS_EXPECTED;
  }

  private void print(List<TraceEntry> entries) throws IOException {
    TraceFormat writer = format.format();
    OptionalInt most = writer.mostCharacters();
    if (most.isEmpty()) {
      writer.write(entries, environment.out());
      return;
    }
    StringBuilder text = new StringBuilder();
    writer.write(entries, text);
    environment.out().append(text);
    if (text.length() > most.getAsInt()) {
      environment.warn(
          "the diagram has "
              + NumberFormats.count(text.length(), "character")
              + ", and "
              + format.name().toLowerCase(Locale.ROOT)
              + " refuses more than "
              + NumberFormats.count(most.getAsInt())
              + " by default; choose fewer steps with --explain, --from, --to, --node or --without");
    }
  }
}
