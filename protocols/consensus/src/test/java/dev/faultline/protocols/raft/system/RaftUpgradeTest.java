package dev.faultline.protocols.raft.system;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Which upgrades are refused, and why. */
class RaftUpgradeTest {
  private static final RaftConfig USUAL = RaftConfig.DEFAULT;
  private static final RaftConfig LEASES = USUAL.withLeases(Drift.parse("1%"));

  @Test
  @DisplayName("leases are neither turned on nor off")
  void leases() {
    refuses(
        USUAL,
        LEASES,
        "an upgrade cannot change 'reads', because a voter without leases could elect a new leader during a lease, got index and lease");
    refuses(
        LEASES,
        USUAL,
        "an upgrade cannot change 'reads', because a voter without leases could elect a new leader during a lease, got lease and index");
  }

  @Test
  @DisplayName("under leases, what their length depends on stays")
  void lengths() {
    refuses(
        LEASES,
        LEASES.withLeases(Drift.parse("5%")),
        "with leases, an upgrade cannot change clockError: a leader that assumes a smaller one keeps its"
            + " lease too long, got 1% and 5%");
    RaftConfig slow = timeouts("200ms..300ms", 50).withLeases(Drift.parse("1%"));
    refuses(
        LEASES,
        slow,
        "with leases, an upgrade cannot change the shortest electionTimeout: a voter with a shorter one"
            + " elects another leader within the lease, got 150ms and 200ms");
    accepts(LEASES, timeouts("150ms..400ms", 50).withLeases(Drift.parse("1%")));
    accepts(USUAL, timeouts("200ms..300ms", 50));
  }

  @Test
  @DisplayName("leaders of both kinds are heard in time by servers of both kinds")
  void heartbeats() {
    String rule =
        "heartbeat must be below the shortest election timeout before and after an upgrade, or followers time out on a leader of the other version, got 150ms and 150ms..300ms";
    refuses(USUAL, timeouts("1s..2s", 150), rule);
    refuses(timeouts("1s..2s", 150), USUAL, rule);
    accepts(USUAL, timeouts("1s..2s", 149));
  }

  @Test
  @DisplayName("pre-vote comes with check-quorum, or after it")
  void preVote() {
    refuses(
        USUAL,
        USUAL.withPreVote(true),
        "preVote can be enabled in an upgrade only if checkQuorum is on: servers without pre-vote still raise their terms, and a leader that has lost them must step down (etcd#8501)");
    accepts(USUAL, USUAL.withPreVote(true).withCheckQuorum(true));
    accepts(USUAL.withCheckQuorum(true), USUAL.withPreVote(true));
    accepts(USUAL.withPreVote(true), USUAL.withPreVote(true));
    accepts(USUAL.withPreVote(true), USUAL);
  }

  private static RaftConfig timeouts(String election, long heartbeat) {
    return new RaftConfig(
        DurationRange.parse(election), Duration.ofMillis(heartbeat), 64, Duration.ofMillis(200));
  }

  private static void refuses(RaftConfig config, RaftConfig upgraded, String rule) {
    assertThatThrownBy(() -> new RaftProtocol().checkUpgrade(config, upgraded))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(rule);
  }

  private static void accepts(RaftConfig config, RaftConfig upgraded) {
    assertThatCode(() -> new RaftProtocol().checkUpgrade(config, upgraded))
        .doesNotThrowAnyException();
  }
}
