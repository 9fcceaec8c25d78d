package dev.faultline.cli.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Tally.Span;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.Period;
import dev.faultline.workload.WorkloadSettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Says when the offered load was not applied or not served, and what the limit was. */
public final class Clients {
  private static final String ADVICE = "Set workload.open to unlimited to apply the whole load";

  private static final double NOTABLE_WAIT = 0.05;

  private Clients() {}

  /** Where an open loop kept a server busy all the time; a closed loop does so by design. */
  static Optional<String> saturation(CompletedRun run) {
    if (run.scenario().workload().filter(WorkloadSettings::isClosedLoop).isPresent()) {
      return Optional.empty();
    }
    return run.result()
        .readings()
        .saturated()
        .map(server ->
            run.names().of(server.server())
                + " is "
                + Math.round(100 * server.utilisation())
                + " % busy: the load is at or above its capacity, so more clients would not help");
  }

  /** Where some clients of a closed loop waited through a fault, which no outage shows. */
  static Optional<String> closedLoop(RunResult result) {
    int loops = result.readings().ledger().closedLoops();
    Period period = result.readings().period();
    Span measured = new Span(period.from(), Math.min(period.until(), result.end()));
    double share = loops == 0 ? 0 : result.traffic().disruptions().blocked().share(measured, loops);
    long outages =
        result.availability().outages().stream().mapToLong(each -> each.to() - each.from()).sum();
    return share - (double) outages / (double) (measured.to() - measured.from()) >= NOTABLE_WAIT
        ? Optional.of(
            "the closed loop waited "
                + Math.round(100 * share)
                + " % of its time for operations that hung or failed, and sent nothing else meanwhile."
                + " Set workload.rate to measure what users would see")
        : Optional.empty();
  }

  /**
   * A sentence or two; empty when the clients kept up, or a server or the session pool was the
   * limit.
   */
  public static Optional<String> warning(RunResult result) {
    if (result.readings().saturated().isPresent() || SessionPools.warning(result).isPresent()) {
      return Optional.empty();
    }
    return warning(result.clientLoad())
        .or(() ->
            inAll(result.traffic().classes().of(OperationClass.NEVER_STARTED))
                .map(busy -> busy + ". " + ADVICE));
  }

  /** A sentence or two; empty when the clients kept up. */
  public static Optional<String> warning(ClientLoad load) {
    return load.isTooMuch()
        ? Optional.of(sentence(load))
        : inAll(load.neverStarted()).map(busy -> busy + ". " + ADVICE);
  }

  /** The same in a few words, for one of several runs. */
  static Optional<String> briefly(RunResult result) {
    if (result.readings().saturated().isPresent()) {
      return Optional.empty();
    }
    ClientLoad load = result.clientLoad();
    return load.isTooMuch()
        ? Optional.of("the clients did not keep up; set workload.open to unlimited")
        : inAll(load.neverStarted());
  }

  /** What the clients of a run or a campaign had no time for; empty for nothing. */
  public static Optional<String> inAll(long neverStarted) {
    return neverStarted == 0
        ? Optional.empty()
        : Optional.of(
            Figures.count(neverStarted, "operation")
                + " never started: their clients were busy with others");
  }

  private static String sentence(ClientLoad load) {
    return Figures.count(load.clients(), "client")
        + " did not keep up with "
        + rate(load.rate())
        + ": either they or the system are the limit. "
        + ADVICE;
  }

  /** In two digits. */
  private static String rate(double perSecond) {
    return BigDecimal.valueOf(perSecond)
            .round(new MathContext(2))
            .stripTrailingZeros()
            .toPlainString()
        + "/s";
  }
}
