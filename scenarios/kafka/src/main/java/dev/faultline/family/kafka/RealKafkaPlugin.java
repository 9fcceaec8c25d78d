package dev.faultline.family.kafka;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.output.record.PartialLogWriter;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ForegroundRunner;
import dev.faultline.output.support.RealSystemPlugin;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.terminal.ConciseRunSummary;
import dev.faultline.output.terminal.MetricTable;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.program.launcher.PatchedJdk;
import dev.faultline.protocols.kafka.rpc.Request;
import dev.faultline.protocols.kafka.system.KafkaProtocol;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Runs a scenario on real Kafka, and prints its summary and a comparison with the model. */
public final class RealKafkaPlugin implements RealSystemPlugin {
  @Override
  public String protocol() {
    return new KafkaProtocol().name();
  }

  @Override
  public int run(Request request, CliEnvironment environment) {
    KafkaInstallation kafka = KafkaInstallation.in(request.installation());
    PatchedJdk.problem()
        .ifPresent(why -> {
          throw new ScenarioException("--real: " + why);
        });
    return run(request, environment, kafka);
  }

  int run(Request request, CliEnvironment environment, KafkaInstallation kafka) {
    Scenario scenario = request.scenario();
    RealKafkaScenario both = new RealKafkaScenario(scenario, request.protocols(), kafka);
    Execution onRealKafka = both.onRealKafka(scenario.seed());
    ForegroundRunner runner = new ForegroundRunner(environment);
    List<RunResult> model =
        LongStream.range(0, OutcomeComparison.MODEL_SEEDS)
            .mapToObj(i ->
                runner
                    .run(
                        "running the model",
                        both.onModel(scenario.seed() + i),
                        request.hangTimeout())
                    .result())
            .toList();
    Diagnostics known =
        withoutDifferences(request.diagnostics())
            .and(ofTranslation(scenario, both, model.getFirst()));
    // The run takes minutes, so these do not wait for its summary.
    environment.report(known);
    environment.remark("the first simulated seconds are the slowest, because the servers start");
    Optional<PartialLogWriter> logs =
        request.out().map(out -> logWriter(out, scenario, environment));
    CompletedRun real =
        runner
            .runPrograms(
                onRealKafka.withDiagnostics(known), request.hangTimeout(), logs, runner::announce)
            .run();

    OutcomeComparison comparison =
        new OutcomeComparison(
            model.stream().map(RunOutcome::of).toList(), List.of(RunOutcome.of(real.result())));
    TerminalStyle ink = environment.ink();
    Consumer<Rows> besideModel =
        rows -> {
          rows.row(
              "real system",
              "the figures above are those of Kafka "
                  + kafka.version()
                  + ", with the settings that the model simulates; the invariants of the model are not checked");
          rows.gap();
          writeComparison(comparison, kafka, rows, ink);
          if (!comparison.differences().isEmpty()) {
            rows.items("possible cause", possibleCauses(both, real.result()));
          }
        };
    ResultPrinter printer =
        new ResultPrinter(environment, request.verbosity())
            .summary(
                () ->
                    new ConciseRunSummary(real, ink)
                        .withEvidence(Optional::empty)
                        .evidence(besideModel),
                () -> verboseSummary(real, besideModel, ink));
    logs.ifPresent(writer -> printer.next().add("logs", writer.folder().toString()));
    printer.next().replay(request.replay(), /* isNeeded= */ !real.asExpected());
    printer.finish();
    return ExitCode.of(real);
  }

  private static String verboseSummary(
      CompletedRun real, Consumer<Rows> besideModel, TerminalStyle ink) {
    Rows rows = new Rows(ink).gap();
    besideModel.accept(rows);
    return RunSummaryFormatter.of(real, ink) + rows.gap();
  }

  private static List<String> possibleCauses(RealKafkaScenario scenario, RunResult real) {
    List<String> causes = new ArrayList<>();
    if (scenario.hitsFirstController(real)) {
      causes.add(
          "a fault hit the first controller, which is nearly always the active one in Kafka, and only in some seeds of the model");
    }
    causes.add("chance, since this is one real run: move a fault by a second or two");
    causes.add("a known difference: the run without --real names those that it depends on");
    return causes;
  }

  /** Where the model differs from Kafka says nothing about a run of Kafka itself. */
  private static Diagnostics withoutDifferences(Diagnostics ofModel) {
    return new Diagnostics(
        ofModel.all().stream().filter(each -> each.kind() != Diagnostic.Kind.DIFFERENCE).toList(),
        ofModel.policy());
  }

  /** Finds what the real system cannot run as the model does. */
  private static List<Diagnostic> ofTranslation(
      Scenario scenario, RealKafkaScenario both, RunResult model) {
    List<Diagnostic> found = new ArrayList<>();
    String startUp =
        "real servers need up to " + Durations.format(RealKafkaScenario.START_UP) + " to start";
    if (RealKafkaScenario.warmUp(scenario).compareTo(RealKafkaScenario.START_UP) < 0) {
      found.add(
          CommonDiagnostics.INPUT_READ
              .of(startUp + ", so measure.from is raised to that")
              .withSubject("measure.from"));
    }
    both.faultDuringStartUp(model)
        .ifPresent(fault ->
            found.add(
                CommonDiagnostics.SETTING_UNSUITABLE
                    .of(
                        startUp
                            + ", and the model none; the fault "
                            + fault.id()
                            + " begins earlier, so the results may differ")
                    .withSubject(fault.id())));
    if (both.hasSpringCommits()) {
      found.add(
          CommonDiagnostics.SETTING_NO_EFFECT
              .of(
                  "springAckMode has no effect on the real consumers, which commit after each batch and not on assignment, so the results may differ")
              .withSubject("springAckMode"));
    }
    return found;
  }

  private static PartialLogWriter logWriter(
      Path out, Scenario scenario, CliEnvironment environment) {
    return new PartialLogWriter(
        new RunFolder(out, scenario.name(), scenario.seed(), environment.files()),
        "-real",
        e -> environment.warn("cannot write the logs: " + FileErrors.reason(e)));
  }

  private static void writeComparison(
      OutcomeComparison comparison, KafkaInstallation kafka, Rows rows, TerminalStyle ink) {
    List<FigureComparison> figures = comparison.figures();
    new MetricTable<>(figures)
        .column(
            "model, " + comparison.model().size() + " seeds",
            figure -> figure.format(figure.model()))
        .column("Kafka " + kafka.version(), figure -> figure.format(figure.real()))
        .write(rows, ink, "", FigureComparison::name);
    List<String> differing = comparison.differences().stream().map(FigureComparison::name).toList();
    rows.gap();
    rows.items(
        "differences",
        differing.isEmpty()
            ? List.of("none beyond the model's range, a quarter, 1 s and 10 records")
            : differing);
  }
}
