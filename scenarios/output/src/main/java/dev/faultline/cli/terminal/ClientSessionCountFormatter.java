package dev.faultline.cli.terminal;

import dev.faultline.history.LevelCurve.Change;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.SessionPool;
import java.util.Comparator;
import java.util.Optional;

/** Describes how many sessions clients opened, and warns if one reached the session limit. */
public final class ClientSessionCountFormatter {
  private ClientSessionCountFormatter() {}

  /** Returns the {@link #warning}, or else the largest session count of a client, if above one. */
  static Optional<String> of(RunResult result) {
    return warning(result)
        .or(() ->
            largest(result).map(most -> "up to " + NumberFormats.count(most) + " per client"));
  }

  /** Returns a warning if a client reached the session limit. */
  public static Optional<String> warning(RunResult result) {
    return largest(result)
        .filter(most -> most >= SessionPool.LIMIT)
        .map(most ->
            "a client reached the limit of "
                + NumberFormats.count(most, "session")
                + ", beyond which operations wait; more clients have more sessions");
  }

  private static Optional<Long> largest(RunResult result) {
    return result.levels().stream()
        .filter(level -> level.name().equals(SessionPool.LEVEL))
        .flatMap(level -> level.changes().stream())
        .map(Change::value)
        .max(Comparator.naturalOrder());
  }
}
