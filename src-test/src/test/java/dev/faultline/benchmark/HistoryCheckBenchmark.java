package dev.faultline.benchmark;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.LongConsumer;
import java.util.stream.DoubleStream;

/**
 * Measures the share of a run of two-phase commit with 200 clients that its history check takes.
 */
public final class HistoryCheckBenchmark {
  private static final Path SCENARIO =
      Path.of("scenarios/library/two-phase-commit/many-clients.yaml");
  private static final int ROUNDS = 100;

  private HistoryCheckBenchmark() {}

  private record Timed(Validation check, LongConsumer nanos) implements Validation {
    @Override
    public String name() {
      return check.name();
    }

    @Override
    public Judgement judge(Ending ending) {
      long start = Meter.cpuNanos();
      Judgement judgement = check.judge(ending);
      nanos.accept(Meter.cpuNanos() - start);
      return judgement;
    }
  }

  public static void main(String[] overrides) {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).load(SCENARIO, List.of(overrides));
    double[] shares =
        DoubleStream.generate(() -> percent(scenario.prepare(protocols))).limit(ROUNDS).toArray();
    Meter.print("in the first run", shares[0], "%");
    Meter.print("median of all runs", Meter.median(shares), "%");
  }

  private static double percent(PreparedRun run) {
    LongSummaryStatistics checking = new LongSummaryStatistics();
    List<Validation> timed =
        run.validations().stream().<Validation>map(check -> new Timed(check, checking)).toList();
    PreparedRun measured =
        new PreparedRun(
            run.deployment(),
            run.settings(),
            run.invariants(),
            timed,
            run.observers(),
            run.expectation());
    long start = Meter.cpuNanos();
    if (RaftBenchmark.simulation(measured).run().verdict() != Verdict.PASS) {
      throw new IllegalStateException("the run did not pass");
    }
    return 100.0 * checking.getSum() / (Meter.cpuNanos() - start);
  }
}
