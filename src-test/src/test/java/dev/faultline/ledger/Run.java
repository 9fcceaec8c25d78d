package dev.faultline.ledger;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.cli.record.HistoryText;
import dev.faultline.cli.record.ResultJson;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Execution.Witness;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRequest;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.GroupElection;
import dev.faultline.trace.SilentDetection;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run, and its {@code result.json}. */
record Run(CompletedRun completed, JsonNode json) {
  static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

  static Run of(String yaml, String... overrides) {
    Scenario scenario = LOADER.parse(yaml, "case.yaml", List.of(overrides));
    return of(new Execution(scenario, PROTOCOLS, true).run(Progress.NONE));
  }

  /** Runs a case with a full history, and adds the facts of its trace to a list. */
  static Run traced(Case drawn, List<Reported> facts) {
    Witness witness =
        (entry, fingerprint) -> {
          if (entry instanceof Reported fact) {
            facts.add(fact);
          }
        };
    Run run = of(execution(drawn, true).run(RunRequest.witnessedBy(witness), Progress.NONE));
    if (run.detectsFailures()) {
      run.addSilentSuspicions(facts);
    }
    return run;
  }

  /** Traces omit silent facts, so an invariant collects them in a second run. */
  private void addSilentSuspicions(List<Reported> facts) {
    Invariant collector =
        new Invariant() {
          @Override
          public String name() {
            return "collector";
          }

          @Override
          public List<Class<? extends Fact>> observes() {
            return List.of(SilentDetection.class, GroupElection.class);
          }

          @Override
          public void on(Fact fact, NodeId node, Verdicts verdicts) {
            Sighting seen = verdicts.sighting();
            if (seen.time() <= measured()) {
              facts.add(new Reported(seen.event(), seen.time(), node.machine(), fact));
            }
          }
        };
    PreparedRun run = completed.scenario().prepare(PROTOCOLS);
    Options options = Options.DEFAULT.checking(Optional.of(List.of(collector)), List.of());
    new Simulation(run.deployment(), run.settings(), options)
        .runUntil(Duration.ofNanos(measured()));
  }

  static Run summarised(Case drawn) {
    return of(execution(drawn, false).run(Progress.NONE));
  }

  private static Execution execution(Case drawn, boolean full) {
    return new Execution(LOADER.parse(drawn.yaml(full), "case.yaml", List.of()), PROTOCOLS, false);
  }

  private static Run of(CompletedRun run) {
    return new Run(run, JsonMapper.shared().readTree(ResultJson.of(run, "test", "")));
  }

  /** The lines of {@code history.jsonl}, which is written to a folder for this. */
  List<Line> history(Path folder) {
    return HistoryText.lines(completed, PROTOCOLS, folder).stream()
        .map(line -> Line.of(JsonMapper.shared().readTree(line)))
        .toList();
  }

  /** When the fault phase ended: as planned, or with a violation. */
  long measured() {
    return completed.result().measured();
  }

  boolean wasStopped() {
    return measured() < completed.result().duration();
  }

  /** The faults that did something. */
  List<FaultSpan> faults() {
    return completed.result().faults().stream()
        .filter(fault -> fault.skipped().isEmpty() && fault.from() < measured())
        .toList();
  }

  boolean detectsFailures() {
    return completed.scenario().prepare(PROTOCOLS).deployment().detectsFailures();
  }

  /** Returns the figure in which the system's own meter counts lost writes, if it has one. */
  Optional<Double> meteredLostWrites() {
    RunResult result = completed.result();
    return result
        .readings()
        .figures()
        .flatMap(LazyMeasurements::writes)
        .map(LazyMeasurements.WriteMetrics::lost)
        .flatMap(figure -> result.measurements().value(figure.key()))
        .flatMap(MetricValue::knownAmount);
  }

  double availability() {
    return json.at("/availability/share").asDouble();
  }
}
