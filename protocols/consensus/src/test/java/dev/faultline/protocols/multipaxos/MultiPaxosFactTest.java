package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameCandidate;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameFollower;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.FoundDamage;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.LostQuorum;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersChosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersGovern;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A trace describes each fact with its values; the patterns leave the rest of the wording free. */
class MultiPaxosFactTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final Ballot BALLOT = new Ballot(3, N2);
  private static final Command NO_OP = new Command.NoOp();

  static List<Arguments> facts() {
    return List.of(
        arguments(new Recovered(0, Ballot.NONE, 0, 0, 0), "started$"),
        arguments(new Recovered(7, Ballot.NONE, 0, 0, 0), "blank disk"),
        arguments(new Recovered(0, BALLOT, 0, 0, 0), "ballot 3.n2$"),
        arguments(new Recovered(0, BALLOT, 1, 2, 5), "ballot 3.n2.*up to 5"),
        arguments(new FoundDamage(7), "record 7"),
        arguments(new BecameFollower(BALLOT), "follower.*3.n2"),
        arguments(new BecameCandidate(BALLOT), "election.*3.n2"),
        arguments(new BecameLeader(BALLOT, 5), "leader.*3.n2.*slot 5"),
        arguments(new Promised(0, BALLOT), "promised.*3.n2"),
        arguments(new Proposed(5, BALLOT, NO_OP), "proposed.*slot 5.*3.n2.*no-op"),
        arguments(new Accepted(0, 5, BALLOT, NO_OP), "accepted.*slot 5.*3.n2.*no-op"),
        arguments(new Chosen(5, BALLOT, NO_OP), "slot 5 is chosen.*no-op"),
        arguments(new Executed(5, NO_OP), "executed slot 5.*no-op"),
        arguments(new MembersGovern(5, List.of(N2), 1), "from slot 6.*n2"),
        arguments(
            new MembersChosen(5, 9, Configuration.initial(List.of(N2)), List.of(N2), 1),
            "from slot 9.*n2"),
        arguments(new TookSnapshot(5, 7), "took.*to 5"),
        arguments(new InstalledSnapshot(5, 7), "installed.*to 5"),
        arguments(new LostQuorum(BALLOT), "no quorum.*3.n2"),
        arguments(new ReadByLease(BALLOT), "3.n2.*lease"),
        arguments(new Acknowledged(OneServer.SESSION, 4, 5), "command 4 of c1.*slot 5"),
        arguments(new ReadsBegan(BALLOT, 5, false), "3.n2.*slot 5$"),
        arguments(new ReadsBegan(BALLOT, 5, true), "alone"),
        arguments(new ReadByLateLease(BALLOT, 5_000_000, false), "3.n2.*5 ?ms old$"),
        arguments(new ReadByLateLease(BALLOT, 5_000_000, true), "handed over"),
        arguments(new HeededRival(BALLOT, NodeId.of("n1")), "n1.*3.n2"));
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
    assertThat(new Recovered(7, Ballot.NONE, 0, 0, 0).isDescribedBy("started")).isTrue();
    assertThat(new Recovered(7, BALLOT, 0, 0, 0).isDescribedBy("started")).isFalse();
  }

  @Test
  void aLeadersTermIsTheRoundOfItsBallot() {
    assertThat(new BecameLeader(BALLOT, 5).term()).isEqualTo(3);
    assertThat(new BecameLeader(BALLOT, 5).role()).contains("ballot 3.n2");
  }
}
