package dev.faultline.protocols.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What readers of a violation are told: who says what of the same thing. */
class RaftFactSummarizerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Command WRITE =
      new Command.Write(new Session(NodeId.of("c4"), 7), 12, new Put("k1", "c4-1"));

  private static String told(Invariant rule, Fact fact) {
    return rule.claim(fact, N1).map(claim -> claim.subject() + ": " + claim.value()).orElse("");
  }

  @Test
  @DisplayName("an entry of an earlier term was counted as one of the leader's")
  void countedInAnotherTerm() {
    Invariant rule = new CommitOwnTerm();
    assertThat(told(rule, new Appended(15, 1, 1, WRITE))).isEqualTo("entry 15: term 1");
    assertThat(told(rule, new Committed(15, 1, 3, true))).isEqualTo("entry 15: term 3");
    assertThat(told(rule, new Committed(15, 1, 3, false))).isEqualTo("entry 15: term 1");
  }

  @Test
  @DisplayName("who was elected, who voted for whom, and who forgot that")
  void votesOfOneTerm() {
    Invariant rule = new ElectionSafety();
    assertThat(told(rule, new Voted(4, N2))).isEqualTo("term 4: n2");
    assertThat(told(rule, new BecameLeader(4, 0, 0))).isEqualTo("term 4: n1");
    assertThat(told(rule, new Recovered(4, Optional.empty(), 0, 0))).isEqualTo("term 4: no vote");
  }

  @Test
  @DisplayName("a leader speaks of its follower's log, and the follower of its own")
  void logsByTwoAccounts() {
    assertThat(RaftFactSummarizer.endOfLog(new Matched(4, N1, 15), N2))
        .isEqualTo(new FactAssertion("the log of n1", "up to 15"));
    assertThat(RaftFactSummarizer.endOfLog(new Recovered(4, Optional.empty(), 12, 3), N1))
        .isEqualTo(new FactAssertion("the log of n1", "up to 12"));
  }

  @Test
  @DisplayName("entries are told apart by what they write; no-ops, by their terms")
  void whatServersExecute() {
    Invariant rule = new StateMachineSafety();
    assertThat(told(rule, new Applied(15, 3, WRITE))).isEqualTo("entry 15: c4-1");
    assertThat(told(rule, new Applied(15, 4, new Command.NoOp())))
        .isEqualTo("entry 15: no-op, term 4");
    assertThat(told(new ExecutedOnce(), new Applied(15, 3, WRITE)))
        .isEqualTo("command 12 of c4: entry 15");
  }
}
