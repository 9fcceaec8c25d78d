package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.FoundDamage;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A trace describes each fact with its values; the patterns leave the rest of the wording free. */
class PaxosFactTest {
  private static final Ballot BALLOT = new Ballot(3, NodeId.of("n2"), 1);
  private static final Proposal PROPOSAL = new Proposal(BALLOT, "x");

  static List<Arguments> facts() {
    return List.of(
        arguments(new Started(4), "4 keys"),
        arguments(new FoundDamage(7), "record 7"),
        arguments(new Proposed("k", "x"), "k = x"),
        arguments(new BallotStarted("k", BALLOT), "3.n2 for k"),
        arguments(new Promised("k", BALLOT, Optional.empty()), "3.n2 for k.*nothing"),
        arguments(new Promised("k", BALLOT, Optional.of(PROPOSAL)), "3.n2 for k.*accepted x"),
        arguments(new Issued("k", PROPOSAL), "proposed k = x.*3.n2"),
        arguments(new ProposalAccepted("k", PROPOSAL), "accepted k = x.*3.n2"),
        arguments(new Learned("k", PROPOSAL, true), "counted.* k .* x"),
        arguments(new Learned("k", PROPOSAL, false), "told.* k .* x"));
  }

  @ParameterizedTest
  @MethodSource("facts")
  void namesItsValuesAndRecognizesOnlyItsOwnDescription(Fact fact, String pattern) {
    assertThat(fact.describe()).containsPattern(pattern);
    assertThat(fact.isDescribedBy(fact.describe())).isTrue();
    assertThat(fact.isDescribedBy("did something else")).isFalse();
  }

  @Test
  void recognizesTheDescriptionsInEarlierRecordings() {
    String promised = "promised ballot 3.n2 for k";
    assertThat(new Promised("k", BALLOT, Optional.empty()).isDescribedBy(promised)).isTrue();
    assertThat(new Promised("k", BALLOT, Optional.of(PROPOSAL)).isDescribedBy(promised)).isFalse();
    assertThat(new Issued("k", PROPOSAL).isDescribedBy("issued k = x in ballot 3.n2")).isTrue();
  }

  @Test
  void aProposerLeadsInTheRoundOfItsBallot() {
    assertThat(new Issued("k", PROPOSAL).term()).isEqualTo(3);
    assertThat(new Issued("k", PROPOSAL).role()).contains("round 3");
  }
}
