package dev.faultline.protocols.generals;

import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The configuration of the protocol {@code generals}. */
public record GeneralsConfig(
    @About("The algorithm: oral messages, OM(m), or signed messages, SM(m).") Algorithm algorithm,
    @About(
            "The paper's m: the number of traitors that the algorithm is run for, in m + 1 rounds. From 0 to the number of generals minus 2.")
        int maxTraitors,
    @About(
            "The length of a round, from 1ms to 1m. Messages must arrive within 40% of it. On a slow network the default is four round trips.")
        Duration round)
    implements RandomizableConfig {
  public static final int MAX_GENERALS = 16;
  public static final Duration MAX_ROUND = Duration.ofMinutes(1);
  public static final GeneralsConfig DEFAULT =
      new GeneralsConfig(Algorithm.ORAL, 1, Duration.ofMillis(100));

  public enum Algorithm {
    ORAL,
    SIGNED
  }

  public GeneralsConfig {
    Require.between("maxTraitors", maxTraitors, 0, MAX_GENERALS - 2);
    if (round.toMillis() < 1 || round.compareTo(MAX_ROUND) > 0) {
      throw new IllegalArgumentException(
          "round: expected 1ms to 1m, got " + Durations.format(round));
    }
  }

  public boolean isSigned() {
    return algorithm == Algorithm.SIGNED;
  }

  public int rounds() {
    return maxTraitors + 1;
  }

  /**
   * Returns how many of these generals may be faulty. OM(m) needs more than 2k + m generals for k
   * traitors (Lemma 1), which is 3m + 1 for k = m (Theorem 1). SM(m) tolerates m (Theorem 2).
   */
  public int tolerated(int generals) {
    return isSigned() ? maxTraitors : Math.min(maxTraitors, (generals - maxTraitors - 1) / 2);
  }

  /** Returns the messages of one OM(m): (n - 1) + (n - 1)(n - 2) + ..., with m + 1 terms. */
  public long oralMessages(int generals) {
    long total = 0;
    for (int k = rounds(); k >= 1; k--) {
      total = (generals - k) * (1 + total);
    }
    return total;
  }

  /** Returns the longest time from a client's request to the last reply. */
  @Override
  public Duration timeScale() {
    return round.multipliedBy(rounds() + 1L);
  }

  @Override
  public boolean hasLongOperations() {
    return true;
  }

  @Override
  public Duration maxServiceTime() {
    return Duration.ZERO;
  }

  @Override
  public GeneralsConfig draw(List<NodeId> servers, SeededRandom random) {
    int generals = Math.clamp(servers.size(), 2, MAX_GENERALS);
    // Fewer than four generals tolerate a traitor only with signatures.
    boolean signed = random.at("signed").chance(generals < 4 ? 0.85 : 0.5);
    int most = signed ? generals - 2 : (generals - 1) / 3;
    return new GeneralsConfig(
        signed ? Algorithm.SIGNED : Algorithm.ORAL,
        random.at("most").chance(0.6)
            ? most
            : random.at("maxTraitors").between(0, Math.min(most + 1, generals - 2)),
        Collections.min(List.of(MAX_ROUND, random.at("round").multipleOf(round, 1, 4))));
  }
}
