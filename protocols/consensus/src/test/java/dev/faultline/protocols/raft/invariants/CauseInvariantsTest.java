package dev.faultline.protocols.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The invariants that see a mistake itself: facts that break each, and similar ones that do not.
 */
class CauseInvariantsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  private static List<NodeId> servers(int count) {
    return Stream.iterate(1, i -> i + 1).limit(count).map(i -> NodeId.of("n" + i)).toList();
  }

  private static Recovered recovered(long term, long lastIndex) {
    return new Recovered(term, Optional.empty(), lastIndex, 1);
  }

  @Nested
  class OneVotePerTermRule {
    private final InvariantHarness harness = new InvariantHarness(new OneVotePerTerm());

    @Test
    void aVoteForTheSameCandidateMayBeRepeated() {
      harness.sees("n3", new Voted(1, N1), new Voted(1, N1), new Voted(2, N2));
      harness.sees("n2", new Voted(1, N2));
      harness.findsNothing();
    }

    @Test
    void findsVotesForTwoCandidatesInOneTerm() {
      harness.sees("n3", new Voted(1, N1), new Voted(1, N2));
      harness.finds("n3 voted for n1 and for n2 in term 1", new Voted(1, N1), new Voted(1, N2));
    }

    @Test
    void anotherDiskIsAnotherMember() {
      harness.sees("n3", new Voted(1, N1), new FoundBlankDisk(7), new Voted(1, N2));
      harness.findsNothing();
    }
  }

  @Nested
  class ElectedByMajorityRule {
    private final InvariantHarness harness =
        new InvariantHarness(new ElectedByMajority(servers(3)));

    private void win(String leader, long term) {
      harness.sees(leader, new BecameLeader(term, 0, 0));
    }

    @Test
    void acceptsALeaderWithAMajorityOfVotes() {
      harness.sees("n1", new Voted(2, N1)).sees("n3", new Voted(2, N1));
      win("n1", 2);
      harness.findsNothing();
    }

    @Test
    void countsOneVoteTwice() {
      harness.sees("n1", new Voted(2, N1), new Voted(2, N1));
      win("n1", 2);
      harness.finds(
          "n1 became leader of term 2 without the votes of a majority", new BecameLeader(2, 0, 0));
    }

    @Test
    void countsVoteOfEarlierTerm() {
      harness.sees("n3", new Voted(1, N1)).sees("n1", new Voted(2, N1));
      win("n1", 2);
      harness.finds(
          "n1 became leader of term 2 without the votes of a majority", new BecameLeader(2, 0, 0));
    }

    /** Nobody heard of the terms in which it stood with the disk that it lost. */
    @Test
    void standsInEarlierTermWithAnotherDisk() {
      harness.sees("n1", new Voted(9, N1), new FoundBlankDisk(7), new Voted(3, N1));
      harness.sees("n3", new Voted(3, N1));
      win("n1", 3);
      harness.findsNothing();
    }

    @Test
    void needsBothMajoritiesWhileMembersChangeJointly() {
      Configuration joint =
          Configuration.initial(servers(3)).jointWith(List.of(new Member(NodeId.of("n4"), 4)));
      harness.sees("n1", new Configured(5, joint), new Voted(2, N1)).sees("n2", new Voted(2, N1));
      win("n1", 2);
      harness.finds(
          "n1 became leader of term 2 without the votes of a majority", new BecameLeader(2, 0, 0));
    }
  }

  @Nested
  class MembersTakePartRule {
    private final InvariantHarness harness =
        new InvariantHarness(new NoVoteAfterDiskLossInvariant());
    private final Configuration withNewDisk =
        Configuration.initial(List.of(N1, N2)).withLearners(List.of(new Member(N3, 7)));

    @Test
    void votesForWhatItWas() {
      harness.sees("n3", new Voted(1, N1), new FoundBlankDisk(7), new Voted(2, N1));
      harness.finds(
          "n3 votes or accepts entries after losing its disk, although no configuration contains its new disk ID",
          new FoundBlankDisk(7),
          new Voted(2, N1));
    }

    @Test
    void isAddedWithItsDisk() {
      harness.sees("n3", new FoundBlankDisk(7));
      harness.sees("n1", new Appended(4, 1, 1, withNewDisk));
      harness.sees("n3", new Appended(1, 1, 0, new NoOp()));
      harness.findsNothing();
    }
  }

  @Nested
  class StoredByMajorityRule {
    private final InvariantHarness harness = new InvariantHarness(new StoredByMajority(servers(3)));

    StoredByMajorityRule() {
      harness.sees("n1", recovered(0, 0), new BecameLeader(1, 0, 0));
      harness.sees("n2", recovered(0, 6), new BecameFollower(1));
    }

    @Test
    void comesBackWithWhatItConfirmed() {
      harness.sees("n1", new Matched(1, N2, 5)).sees("n2", recovered(1, 5));
      harness.findsNothing();
    }

    @Test
    void comesBackWithLess() {
      harness.sees("n1", new Matched(1, N2, 5)).sees("n2", recovered(1, 4));
      harness.finds(
          "n2 was counted as a replica of entry 5, but its last index after a restart is 4",
          new Matched(1, N2, 5),
          recovered(1, 4));
    }

    @Test
    void newerLeaderReplacedIt() {
      harness.sees("n1", new Matched(1, N2, 5));
      harness.sees("n2", new BecameFollower(2), new Truncated(3));
      harness.sees("n1", new Matched(1, N2, 6)).sees("n2", recovered(2, 2));
      harness.findsNothing();
    }

    @Test
    void aSnapshotMayReplaceAnAcknowledgedEntry() {
      harness.sees("n1", new Matched(1, N2, 5));
      harness.sees("n2", new SnapshotInstalled(3, 2, 0), recovered(1, 3));
      harness.findsNothing();
    }

    @Test
    void findsALeaderThatCountedItsUnsyncedEntry() {
      harness.sees("n1", new Matched(1, N2, 5), new Committed(5, 1, 1, true), recovered(1, 3));
      harness.finds(
          "n1 was counted as a replica of entry 5, but its last index after a restart is 3",
          new Committed(5, 1, 1, true),
          recovered(1, 3));
    }

    @Test
    void findsACommitWithoutAMajority() {
      harness.sees("n1", new Committed(5, 1, 1, true));
      harness.finds(
          "n1, leader of term 1, committed entry 5, which no majority has confirmed",
          new Committed(5, 1, 1, true));
    }

    @Test
    void needsBothMajoritiesWhileMembersChangeJointly() {
      Configuration joint =
          Configuration.initial(servers(3)).jointWith(List.of(new Member(NodeId.of("n4"), 4)));
      harness.sees("n1", new Configured(4, joint), new Matched(1, N2, 5));
      harness.sees("n1", new Committed(5, 1, 1, true));
      harness.finds(
          "n1, leader of term 1, committed entry 5, which no majority has confirmed",
          new Committed(5, 1, 1, true));
    }

    @Test
    void whoComesBackMayHaveConfirmedUnseen() {
      harness.sees("n1", new Configured(4, Configuration.initial(List.of(N1, N3))));
      harness.sees("n1", new Configured(5, Configuration.initial(servers(3))));
      harness.sees("n1", new Committed(6, 1, 1, true));
      harness.findsNothing();
    }

    @Test
    void leaderWasNotNeeded() {
      harness.sees("n1", new Matched(1, N2, 5), new Matched(1, N3, 5));
      harness.sees("n1", new Committed(5, 1, 1, true), recovered(1, 3));
      harness.findsNothing();
    }
  }

  @Nested
  class ReadsAreCurrentRule {
    private final InvariantHarness harness =
        new InvariantHarness(new LinearizableReadInvariant(servers(3), Duration.ofNanos(150)));

    @Test
    void hasCommittedInItsTerm() {
      harness.sees("n1", new BecameLeader(2, 4, 1), new Committed(5, 2, 2, true));
      harness.sees("n1", new ReadsBegan(2, false), new ReadByLateLease(2, 149, false));
      harness.findsNothing();
    }

    @Test
    void doesNotKnowWhatIsCommitted() {
      harness.sees("n1", new Committed(4, 1, 1, false), new ReadsBegan(2, false));
      harness.finds(
          "n1, leader of term 2, answers reads before it has committed an entry of its term",
          new ReadsBegan(2, false));
    }

    @Test
    void findsAReadWithoutConfirmedLeadership() {
      harness.sees("n1", new Committed(5, 2, 2, true), new ReadsBegan(2, true));
      harness.finds(
          "n1, leader of term 2, answers reads without confirming its leadership with a quorum",
          new ReadsBegan(2, true));
    }

    @Test
    void lastServerNeedsNobody() {
      harness.sees("n1", new Configured(3, Configuration.initial(servers(1))));
      harness.sees("n1", new Committed(5, 2, 2, true), new ReadsBegan(2, true));
      harness.findsNothing();
    }

    @Test
    void leaseOutlastsTheLeader() {
      harness.sees("n2", new BecameLeader(3, 0, 0)).sees("n1", new ReadByLateLease(2, 140, false));
      harness.finds(
          "n1, leader of term 2, answers reads from its lease, although a leader of a later term has been elected",
          new ReadByLateLease(2, 140, false));
    }

    @Test
    void findsAReadAfterTheLeaseExpired() {
      harness.sees("n1", new ReadByLateLease(2, 150, false));
      harness.finds(
          "n1, leader of term 2, answers reads from a lease that has expired: it lasts only 150ns",
          new ReadByLateLease(2, 150, false));
    }

    @Test
    void leaseIsGivenUp() {
      harness.sees("n1", new ReadByLateLease(2, 10, true));
      harness.finds(
          "n1, leader of term 2, answers reads from its lease, although it has begun to transfer its leadership",
          new ReadByLateLease(2, 10, true));
    }
  }

  @Nested
  class ExecutedOnceRule {
    private final InvariantHarness harness = new InvariantHarness(new ExecutedOnce());
    private final Session session = new Session(NodeId.of("c1"), 1);
    private final Write write = new Write(session, 5, new Put("k", "v"));

    @Test
    void aDuplicateMayGetTheFirstResult() {
      harness.sees("n1", new Applied(1, 1, write), new Acknowledged(session, 5, 1));
      harness.sees("n1", new Applied(2, 1, write), new Acknowledged(session, 5, 1));
      harness.findsNothing();
    }

    @Test
    void findsADuplicateThatIsExecutedAgain() {
      harness.sees("n1", new Applied(1, 1, write), new Applied(2, 1, write));
      harness.sees("n1", new Acknowledged(session, 5, 2));
      harness.finds(
          "n1 executed c1's command 5 again at index 2, although it had taken effect at index 1",
          new Applied(1, 1, write),
          new Acknowledged(session, 5, 2));
    }
  }

  @Nested
  class VotersCaughtUpRule {
    private final InvariantHarness harness = new InvariantHarness(new LearnerPromotionInvariant());
    private final Configured learning =
        new Configured(
            7, Configuration.initial(List.of(N1, N2)).withLearners(List.of(new Member(N3, 3))));

    VotersCaughtUpRule() {
      harness.sees("n1", learning, new BecameLeader(2, 7, 1));
    }

    @Test
    void acceptsAVoterThatHasCaughtUp() {
      harness.sees("n1", new Matched(2, N3, 7), new CaughtUp(2, N3));
      harness.findsNothing();
    }

    @Test
    void lacksWhatMadeItLearn() {
      harness.sees("n1", new Matched(2, N3, 6), new CaughtUp(2, N3));
      harness.finds(
          "n1 promotes the learner n3 to voter, although its match index is only 6 of 7",
          new CaughtUp(2, N3));
    }
  }

  @Nested
  class ConductRules {
    @Test
    void leaderStaysWithoutMajority() {
      InvariantHarness harness = new InvariantHarness(new LeaderHasMajority());
      harness.sees("n1", new LostQuorum(2), new LostQuorum(3));
      harness.findsNothing();
      harness.sees("n1", new LostQuorum(3));
      harness.finds(
          "n1 stayed leader of term 3 although no majority answered it",
          new LostQuorum(3),
          new LostQuorum(3));
    }

    @Test
    void findsSupportForARivalOfALiveLeader() {
      InvariantHarness harness = new InvariantHarness(new LeaderStickinessInvariant());
      harness.sees("n1", new HeededRival(2, N3, true));
      harness.findsNothing();
      harness.sees("n1", new HeededRival(2, N3, false));
      harness.finds(
          "n1 supports the candidate n3, although it still hears from the leader of term 2",
          new HeededRival(2, N3, false));
    }

    @Test
    void findsAFollowerThatCannotCatchUp() {
      InvariantHarness behind =
          new InvariantHarness(new FollowerCatchUpInvariant()).sees("n1", new LeftBehind(2, N3, 4));
      behind.finds(
          "n1, leader of term 2, sends no snapshot to n3, which needs the compacted entry 4",
          new LeftBehind(2, N3, 4));
      InvariantHarness unanswered =
          new InvariantHarness(new FollowerCatchUpInvariant())
              .sees("n1", new LeftUnanswered(2, N3, 1));
      unanswered.finds(
          "n1 does not inform n3, which is still in term 1, of the current term 2",
          new LeftUnanswered(2, N3, 1));
      InvariantHarness stuck =
          new InvariantHarness(new FollowerCatchUpInvariant())
              .sees("n1", new KeptOwnEntry(4, 1, 2));
      stuck.finds(
          "n1 keeps its entry 4 of term 1, although the leader's snapshot has term 2 at that index, so later entries cannot be appended",
          new KeptOwnEntry(4, 1, 2));
    }
  }

  @Test
  void onlyInvariantsOfCausesAreMarkedAsSuch() {
    assertThat(new OneVotePerTerm().seesCause()).isTrue();
    assertThat(new ElectionSafety().seesCause()).isFalse();
  }
}
