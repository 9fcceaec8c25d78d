package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.GaugeSeries.Change;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.work.Period;
import dev.faultline.workload.SessionPool;
import dev.faultline.workload.WorkloadSettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warnings for runs in which the clients did not send the requested load, or the servers could not
 * serve it. Each names the bottleneck.
 */
public final class ClientLoadDiagnostics {
  private static final String ADVICE = "Set workload.open to unlimited to apply the whole load";

  private static final double NOTABLE_WAIT = 0.05;

  private ClientLoadDiagnostics() {}

  /** Names the bottlenecks: a server, the sessions, or else the clients. */
  static Stream<Diagnostic> ofBottlenecks(CompletedRun run) {
    return Stream.concat(
        saturation(run).map(CommonDiagnostics.SATURATED::of).stream(),
        sessionLimit(run.result())
            .or(() -> warning(run.result()))
            .map(CommonDiagnostics.CLIENTS_BEHIND::of)
            .stream());
  }

  /** Returns the most sessions that a client had, if any had more than one. */
  public static Optional<Long> mostSessions(RunResult result) {
    return result.levels().stream()
        .filter(level -> level.name().equals(SessionPool.LEVEL))
        .flatMap(level -> level.changes().stream())
        .map(Change::value)
        .max(Comparator.naturalOrder());
  }

  /** Warns if a client reached the session limit. */
  public static Optional<String> sessionLimit(RunResult result) {
    return mostSessions(result)
        .filter(most -> most >= SessionPool.LIMIT)
        .map(most ->
            "a client reached the limit of "
                + NumberFormats.count(most, "session")
                + ", beyond which operations wait; more clients have more sessions");
  }

  /** Warns if open-loop load saturated a server; a closed loop does so by design. */
  private static Optional<String> saturation(CompletedRun run) {
    if (run.scenario().workload().filter(WorkloadSettings::isClosedLoop).isPresent()) {
      return Optional.empty();
    }
    // Only clients that fell behind make more clients look like the remedy.
    String advice =
        warning(run.result().clientLoad()).isPresent()
            ? ", so raising workload.clients would not help"
            : "";
    return run.result()
        .readings()
        .saturated()
        .map(server ->
            run.names().of(server.server())
                + " is "
                + Math.round(100 * server.utilisation())
                + " % busy: the load is at or above its capacity"
                + advice);
  }

  /** Warns if closed-loop clients were blocked notably longer than the reported outages lasted. */
  static Optional<String> closedLoop(RunResult result) {
    int loops = result.readings().ledger().closedLoops();
    Period period = result.readings().period();
    Span measured = new Span(period.from(), Math.min(period.until(), result.end()));
    double share =
        loops == 0 ? 0 : result.traffic().serviceLevels().blockedTime().share(measured, loops);
    if (share < NOTABLE_WAIT) {
      return Optional.empty();
    }
    // An outage of one part can block every client, but reports only that part's share.
    OutageExtent outages =
        OutageExtent.of(result.availability().outages(), result.traffic().serviceLevels());
    double reported = outages.share() * (double) outages.nanos();
    return share - reported / (double) (measured.to() - measured.from()) >= NOTABLE_WAIT
        ? Optional.of(
            "the closed loop waited "
                + Math.round(100 * share)
                + " % of its time for operations that hung or failed, and sent nothing else meanwhile."
                + " Set workload.rate to measure what users would see")
        : Optional.empty();
  }

  /**
   * Warns if the clients fell behind, unless a server was the bottleneck, or nothing succeeded, as
   * when the servers never became ready.
   */
  private static Optional<String> warning(RunResult result) {
    if (result.readings().saturated().isPresent() || !result.traffic().anySucceeded()) {
      return Optional.empty();
    }
    return warning(result.clientLoad())
        .or(() ->
            inAll(result.traffic().classes().of(OperationClass.NEVER_STARTED))
                .map(busy -> busy + ". " + ADVICE));
  }

  /** Returns whether clients only waited behind operations that failed, and lost few that way. */
  static boolean isMinorBlocking(RunResult result) {
    ClassCounts counts = result.traffic().classes();
    long lost = counts.counted() - counts.counted(OperationClass.SUCCEEDED);
    return sessionLimit(result).or(() -> warning(result.clientLoad())).isEmpty()
        && !ProblemThresholds.isNotableShare(counts.of(OperationClass.NEVER_STARTED), lost);
  }

  /** Warns if the clients fell behind. */
  public static Optional<String> warning(ClientLoad load) {
    return load.isTooMuch()
        ? Optional.of(sentence(load))
        : inAll(load.neverStarted()).map(busy -> busy + ". " + ADVICE);
  }

  /** Describes the operations that never started because their clients were busy, if any. */
  public static Optional<String> inAll(long neverStarted) {
    return neverStarted == 0
        ? Optional.empty()
        : Optional.of(
            NumberFormats.count(neverStarted, "operation")
                + " never started: their clients were busy with others");
  }

  private static String sentence(ClientLoad load) {
    return NumberFormats.count(load.clients(), "client")
        + " did not keep up with "
        + rate(load.rate())
        + ": either they or the system are the bottleneck. "
        + ADVICE;
  }

  /** Formats a rate with two significant digits. */
  private static String rate(double perSecond) {
    return BigDecimal.valueOf(perSecond)
            .round(new MathContext(2))
            .stripTrailingZeros()
            .toPlainString()
        + "/s";
  }
}
