package dev.faultline.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.threephase.ThreePhaseFact;
import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored failures keep facts in the words of the build that found them. */
class StoredWordsTest {
  private static final Ballot BALLOT = new Ballot(2, NodeId.of("n3"), 1);
  private static final Txid ID = new Txid(1, 4);

  static Stream<Arguments> facts() {
    return Stream.of(
        arguments(
            new PaxosFact.Promised("k1", BALLOT, Optional.empty()),
            "promised ballot 2.n3 for k1, having accepted nothing",
            "promised ballot 2.n3 for k1"),
        arguments(
            new PaxosFact.Issued("k1", new Proposal(BALLOT, "v1")),
            "proposed k1 = v1 in ballot 2.n3",
            "issued k1 = v1 in ballot 2.n3"),
        arguments(
            new MultiPaxosFact.Recovered(
                17, dev.faultline.protocols.multipaxos.Ballot.NONE, 0, 0, 0),
            "started with a blank disk",
            "started"),
        arguments(new ThreePhaseFact.Missed(NodeId.of("n3")), "suspects n3", "takes n3 for dead"),
        arguments(new CommitmentFact.VotedYes(ID), "voted to commit T1.4", "voted for T1.4"),
        arguments(
            new CommitmentFact.Coordinates(2),
            "became coordinator again, in life 2",
            "coordinates, in its life 2"),
        arguments(
            new CommitmentFact.DoubtLevel(3),
            "is in doubt about 3 of its transactions",
            "is in doubt about 3"),
        arguments(
            new CommitmentFact.InDoubt(ID),
            "came back and does not know how T1.4 ended",
            "came back in doubt about T1.4"));
  }

  @ParameterizedTest
  @MethodSource("facts")
  @DisplayName("a fact is known by its words of today and by earlier ones")
  void earlierWords(Fact fact, String today, String earlier) {
    assertThat(fact.describe()).isEqualTo(today);
    assertThat(fact.isDescribedBy(today)).isTrue();
    assertThat(fact.isDescribedBy(earlier)).isTrue();
    assertThat(fact.isDescribedBy(earlier + "0")).isFalse();
  }

  @Test
  @DisplayName("a promise that tells of something is not one that tells of nothing")
  void whatAPromiseTells() {
    Fact promised = new PaxosFact.Promised("k1", BALLOT, Optional.of(new Proposal(BALLOT, "v1")));
    assertThat(promised.isDescribedBy("promised ballot 2.n3 for k1")).isFalse();
  }
}
