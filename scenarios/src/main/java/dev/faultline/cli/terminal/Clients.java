package dev.faultline.cli.terminal;

import dev.faultline.metrics.ClientLoad;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/** Says when a run asked more of its clients than they have time for, and what helps. */
public final class Clients {
  private Clients() {}

  /** A sentence or two; empty when the clients kept up. */
  public static Optional<String> warning(ClientLoad load) {
    return load.isTooMuch()
        ? Optional.of(sentence(load))
        : inAll(load.neverStarted())
            .map(busy ->
                busy + ". That is no unavailability; use more clients, or a higher workload.open");
  }

  /** The same in a few words, for one of several runs. */
  static Optional<String> briefly(ClientLoad load) {
    return load.isTooMuch()
        ? Optional.of(
            Figures.count(load.neverStarted(), "operation")
                + " never started; "
                + Figures.count(load.clientsNeeded())
                + " clients have time for all")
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
    String waited =
        load.neverStarted() == 0
            ? "more and more wait"
            : Figures.count(load.neverStarted())
                + " never started, because their client was busy with others that succeeded";
    return Figures.count(load.clients(), "client")
        + " cannot carry what fell due, "
        + rate(load.rate(), RoundingMode.HALF_UP)
        + ": "
        + waited
        + ". That is no unavailability; use "
        + Figures.count(load.clientsNeeded())
        + " clients, or a rate of "
        + rate(load.rateCarried(), RoundingMode.DOWN);
  }

  /** In two digits. */
  private static String rate(double perSecond, RoundingMode rounding) {
    return BigDecimal.valueOf(perSecond)
            .round(new MathContext(2, rounding))
            .stripTrailingZeros()
            .toPlainString()
        + "/s";
  }
}
