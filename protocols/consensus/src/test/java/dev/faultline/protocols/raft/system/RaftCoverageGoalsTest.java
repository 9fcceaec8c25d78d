package dev.faultline.protocols.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Sometimes;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.ConfigurationCommitted;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.TransferStarted;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RaftCoverageGoalsTest {
  private static final RaftConfig EVERYTHING =
      RaftConfig.DEFAULT.withSnapshots(10, 1).withLeases(Drift.parse("1%"));
  private static final BecameLeader LEADER = new BecameLeader(1, 0, 0);

  @Test
  void aLeaderIsRequired() {
    assertThat(
            RaftCoverageGoals.of(EVERYTHING).stream()
                .filter(Sometimes::required)
                .map(Sometimes::name))
        .containsExactly("raft/leader-elected");
  }

  @Test
  void theSecondLeaderReplacesTheFirst() {
    assertThat(seen(LEADER)).containsExactly("raft/leader-elected");
    assertThat(seen(LEADER, new BecameLeader(3, 4, 1)))
        .containsExactly("raft/leader-elected", "raft/leader-replaced");
  }

  @Test
  void onlyALogThatHasEntriesIsRecovered() {
    assertThat(seen(new Recovered(0, Optional.empty(), 0, 0))).isEmpty();
    assertThat(seen(new Recovered(2, Optional.empty(), 7, 2)))
        .containsExactly("raft/log-recovered");
  }

  @Test
  void removedEntriesAreSeen() {
    assertThat(seen(new Truncated(4))).containsExactly("raft/entries-removed");
  }

  @Test
  void anAbortedAdditionIsSeen() {
    assertThat(seen(new AddGivenUp(NodeId.of("n4")))).containsExactly("raft/add-given-up");
  }

  @Test
  void changesTransfersAndLeasesAreSeen() {
    Configuration members = Configuration.initial(List.of(NodeId.of("n1")));
    assertThat(
            seen(
                new ConfigurationCommitted(3, members),
                new TransferStarted(1, NodeId.of("n1")),
                new ReadByLease(1)))
        .containsExactly("raft/members-changed", "raft/transfer-started", "raft/read-by-lease");
  }

  @Test
  void onlyWhatTheConfigurationMakesPossibleIsAwaited() {
    assertThat(RaftCoverageGoals.of(RaftConfig.DEFAULT).stream().map(Sometimes::name))
        .doesNotContain("raft/snapshot-installed", "raft/snapshot-loaded", "raft/read-by-lease");
    assertThat(RaftCoverageGoals.of(EVERYTHING).stream().map(Sometimes::name))
        .contains("raft/snapshot-installed", "raft/snapshot-loaded", "raft/read-by-lease");
  }

  /** The names of the signs that these facts show, in the order of the facts. */
  private static List<String> seen(RaftFact... facts) {
    List<Sometimes> waiting = new ArrayList<>(RaftCoverageGoals.of(EVERYTHING));
    List<String> seen = new ArrayList<>();
    for (RaftFact fact : facts) {
      for (Sometimes sign : List.copyOf(waiting)) {
        boolean wants = sign.observes().contains(fact.getClass());
        if (wants && sign.happens(fact, NodeId.of("n1"))) {
          seen.add(sign.name());
          waiting.remove(sign);
        }
      }
    }
    return seen;
  }
}
