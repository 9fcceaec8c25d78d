package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.LeaderSpan;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Who led when. */
class LeaderTrackerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final LeaderTracker leaders = new LeaderTracker();

  private static FaultSpan stop(String kind, NodeId node, long at) {
    return new FaultSpan(
        "f", FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)), kind, List.of(node), at, at + 1, "");
  }

  @Test
  @DisplayName("a leader leads until it steps down, a newer one comes, or the run ends")
  void successions() {
    leaders.becameLeader(N1, 1, 10);
    leaders.stepsDown(N1, 20);
    leaders.becameLeader(N2, 2, 30);
    leaders.becameLeader(N1, 5, 40);
    assertThat(leaders.spans(List.of(), 100))
        .containsExactly(
            new LeaderSpan(N1, 1, 10, 20),
            new LeaderSpan(N2, 2, 30, 40),
            new LeaderSpan(N1, 5, 40, 100));
  }

  @Test
  @DisplayName("who crashes leads no longer, who is paused does")
  void stopped() {
    leaders.becameLeader(N1, 1, 10);
    leaders.becameLeader(N2, 2, 60);
    List<FaultSpan> faults =
        List.of(stop("pause", N1, 20), stop("crash", N2, 30), stop("crash", N1, 40));
    assertThat(leaders.spans(faults, 100))
        .containsExactly(new LeaderSpan(N1, 1, 10, 40), new LeaderSpan(N2, 2, 60, 100));
  }

  @Test
  void aCrashOutsideALeadershipDoesNotChangeIt() {
    leaders.becameLeader(N1, 1, 10);
    leaders.stepsDown(N1, 20);
    assertThat(leaders.spans(List.of(stop("crash", N1, 5), stop("crash", N1, 40)), 100))
        .containsExactly(new LeaderSpan(N1, 1, 10, 20));
  }

  @Test
  @DisplayName("two leaders of one term are both told")
  void twoOfOneTerm() {
    leaders.becameLeader(N1, 3, 10);
    leaders.becameLeader(N2, 3, 20);
    assertThat(leaders.spans(List.of(), 30))
        .containsExactly(new LeaderSpan(N1, 3, 10, 30), new LeaderSpan(N2, 3, 20, 30));
  }

  @Test
  @DisplayName("where everybody leads something at any time, there is no succession to tell")
  void noSuccession() {
    for (int i = 0; i < 100; i++) {
      leaders.becameLeader(i % 2 == 0 ? N1 : N2, 1 + i % 3, i);
    }
    assertThat(leaders.spans(List.of(), 100)).isEmpty();
  }

  @Test
  void aFewLateReportsAmongManyTermsKeepTheSuccession() {
    for (int term = 1; term <= 30; term++) {
      leaders.becameLeader(N1, 2 * term, 10 * term);
      leaders.becameLeader(N1, 2 * term + 1, 10 * term + 1);
      leaders.becameLeader(N2, 2 * term, 10 * term + 2);
    }
    leaders.stepsDown(N2, 400);

    assertThat(leaders.spans(List.of(), 500))
        .hasSize(90)
        .isSortedAccordingTo(Comparator.comparingLong(LeaderSpan::from));
    assertThat(leaders.isLeader(N1)).isTrue();
    assertThat(leaders.isLeader(N2)).isFalse();
  }
}
