package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Figure 8 of the Raft paper, which the guide to directed tests quotes. */
@Isolated("sets a system property")
class RaftFigure8Test {
  @RegisterExtension private final FailureFolder failures = new FailureFolder();

  private final DirectedTest raft =
      DirectedTest.of("raft")
          .with("system.nodes=5", "system.config={ preVote: true, entriesPerAppend: 1 }");

  @Test
  void raftCommitsNoEntryOfAnEarlierTermByCounting() {
    raft.run(RaftFigure8Test::figure8);
  }

  @Test
  void aLeaderThatDoesLosesACommittedEntry() {
    assertThatThrownBy(() -> raft.with("system.flaw=R01").run(RaftFigure8Test::figure8))
        .hasMessageContaining("raft/commit-own-term");
  }

  @Test
  void theEntryIsReallyLost() {
    DirectedTest flawed =
        raft.with("system.flaw=R01", "checks=[raft/leader-completeness]", "skipChecks=[raft]");

    assertThatThrownBy(() -> flawed.run(RaftFigure8Test::figure8))
        .hasMessageContaining("entry 2 of term 1 was committed, and the later leader n5 does not");
  }

  @Test
  void raftSurvivesWhatFollows() {
    assertThat(raft.continuations(RaftFigure8Test::figure8).seeds(5).findings())
        .singleElement()
        .satisfies(all -> assertThat(all.report().orElseThrow().counts().passed()).isEqualTo(5));
  }

  private static void figure8(TestCluster cluster) {
    // (a) n1 copies entry 2 to n2 only.
    elect(cluster, "n1");
    cluster.runUntil(() -> cluster.servers().stream().allMatch(n -> hasEntry(cluster, n, 1)));
    cluster.isolate("n1", "n2");
    cluster.invoke("c1", new KvOperation.Put("k1", "a"));
    cluster.runUntil(() -> hasEntry(cluster, "n2", 2));

    // (b) n5 leads the next term, and writes another entry 2, which reaches nobody.
    cluster.crash("n1", "c1");
    cluster.drop(Messages.of("AppendEntries").from("n5"));
    elect(cluster, "n5");
    cluster.runUntil(() -> hasEntry(cluster, "n5", 2));

    // (c) n1 leads again, and copies entry 2 to a majority, but not the entry of its own term.
    cluster.crash("n5");
    cluster.heal();
    cluster.restart("n1");
    cluster.drop(Messages.of("AppendEntries").to("n4"));
    elect(cluster, "n1");
    cluster.runUntil(() -> hasEntry(cluster, "n3", 2));
    cluster.drop(Messages.of("AppendEntries").to("n3"));
    cluster.runFor(Duration.ofMillis(100));

    // (d) n5 leads again, and replaces entry 2.
    cluster.crash("n1");
    cluster.heal();
    cluster.restart("n5");
    elect(cluster, "n5");
    assertThat(cluster.call("c2", new KvOperation.Get("k1")))
        .isEqualTo(new KvResult.Found(Optional.empty()));
  }

  /** Lets only one server stand for election. */
  private static void elect(TestCluster cluster, String winner) {
    String[] others =
        cluster.servers().stream().filter(n -> !n.equals(winner)).toArray(String[]::new);
    InjectedFault silence = cluster.drop(Messages.of("RequestPreVote").from(others));
    cluster.runUntil(() -> cluster.leader().equals(Optional.of(winner)));
    silence.end();
  }

  private static boolean hasEntry(TestCluster cluster, String server, long index) {
    return (Long) cluster.state(server, "durableIndex") >= index;
  }
}
