package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.ConfigurationCommitted;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.FoundDamage;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.Removed;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftFact.TransferGivenUp;
import dev.faultline.protocols.raft.RaftFact.TransferStarted;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.ChangedNothing;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A trace describes each fact with its values; the patterns leave the rest of the wording free. */
class RaftFactTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final Session C1 = new Session(NodeId.of("c1"), 1);
  private static final Configuration MEMBERS = Configuration.initial(List.of(NodeId.of("n1"), N2));

  static List<Arguments> facts() {
    return List.of(
        arguments(new Recovered(0, Optional.empty(), 0, 0), "term 0$"),
        arguments(new Recovered(3, Optional.empty(), 0, 0), "term 3.*nobody$"),
        arguments(new Recovered(3, Optional.of(N2), 5, 2), "term 3.*n2.*up to 5 of term 2"),
        arguments(new FoundBlankDisk(7), "blank.*7"),
        arguments(new FoundDamage(7), "record 7"),
        arguments(new BecameFollower(3), "follower.*term 3"),
        arguments(new BecamePreCandidate(3), "pre-vote.*term 3"),
        arguments(new BecameCandidate(3), "election.*term 3"),
        arguments(new BecameLeader(3, 5, 2), "leader of term 3"),
        arguments(new LostQuorum(3), "majority.*term 3"),
        arguments(new ReadByLease(3), "term 3.*lease"),
        arguments(new TransferStarted(3, N2), "term 3.*began.*n2"),
        arguments(new TransferGivenUp(3, N2), "term 3.*gave up.*n2"),
        arguments(new Voted(3, N2), "n2 in term 3"),
        arguments(new Appended(5, 3, 2, new Command.NoOp()), "entry 5 of term 3.*no-op"),
        arguments(new Truncated(5), "from 5"),
        arguments(new Configured(5, MEMBERS), "members n1 n2$"),
        arguments(new ConfigurationCommitted(5, MEMBERS), "committed members n1 n2$"),
        arguments(new CaughtUp(3, N2), "term 3.*n2"),
        arguments(new AddGivenUp(N2), "gave up.*n2"),
        arguments(new Removed(5), "entry 5"),
        arguments(new Matched(3, N2, 5), "term 3.*n2.*entry 5"),
        arguments(new Committed(5, 2, 3, false), "entry 5 of term 2 in term 3"),
        arguments(
            new Applied(5, 3, new Command.OpenSession(C1, 1, 0)), "entry 5 of term 3.*session.*c1"),
        arguments(new Applied(5, 3, new Command.Own(1, "tick")), "tick"),
        arguments(new Acknowledged(C1, 4, 5), "command 4 of c1.*entry 5"),
        arguments(new SnapshotTaken(5, 3, 7), "took.*to 5"),
        arguments(new SnapshotInstalled(5, 3, 7), "installed.*to 5"),
        arguments(new SnapshotLoaded(5, 3, 7), "snapshot.*to 5"),
        arguments(new ChangedNothing(C1, 4), "command 4 of c1"),
        arguments(new ReadsBegan(3, false), "term 3.*reads$"),
        arguments(new ReadsBegan(3, true), "alone"),
        arguments(new ReadByLateLease(3, 5_000_000, false), "term 3.*5 ?ms old$"),
        arguments(new ReadByLateLease(3, 5_000_000, true), "handed over"),
        arguments(new HeededRival(3, N2, false), "n2.*term 3"),
        arguments(new LeftBehind(3, N2, 5), "term 3.*n2.*entry 5"),
        arguments(new KeptOwnEntry(5, 2, 3), "entry 5 of term 2.*term 3"),
        arguments(new LeftUnanswered(3, N2, 2), "term 3.*n2 of term 2"));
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
    assertThat(new Recovered(3, Optional.empty(), 0, 0).isDescribedBy("started in term 3"))
        .isTrue();
    assertThat(new Recovered(3, Optional.of(N2), 0, 0).isDescribedBy("started in term 3"))
        .isFalse();
    assertThat(new LeftBehind(3, N2, 5).isDescribedBy("as leader of term 3 had no entry 5 for n2"))
        .isTrue();
  }
}
