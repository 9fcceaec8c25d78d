package dev.faultline.protocols.raft;

import static dev.faultline.protocols.raft.OneServer.N1;
import static dev.faultline.protocols.raft.OneServer.N2;
import static dev.faultline.protocols.raft.OneServer.N3;
import static dev.faultline.protocols.raft.OneServer.N4;
import static dev.faultline.protocols.raft.OneServer.SESSION;
import static dev.faultline.protocols.raft.OneServer.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Removed;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AppendRejected;
import dev.faultline.protocols.raft.RaftMessage.AskElsewhere;
import dev.faultline.protocols.raft.RaftMessage.AskMembers;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.raft.RaftMessage.Superseded;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.service.KvOperation;
import dev.faultline.testkit.FakeContext.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader's side of a membership change, message by message (dissertation, chapter 4). */
class MembershipChangeTest {
  private static final Configuration THREE = voters(1, 2, 3);
  private static final Member FOURTH = new Member(N4, 7);
  private static final long SILENT_HEARTBEATS =
      RaftConfig.DEFAULT
          .electionTimeout()
          .max()
          .multipliedBy(10)
          .dividedBy(RaftConfig.DEFAULT.heartbeat());
  private static final OrderRefused N4_IS_SILENT =
      new OrderRefused(1, "n4 did not answer the leader for 3s and remains a learner");
  private final OneServer leader = new OneServer(RaftConfig.DEFAULT, THREE).lead("n2", "n3");

  private void ask(long number, TargetMembership goal, long basis) {
    leader.receive("admin", new ChangeMembers(number, goal, basis));
  }

  private List<Configuration> configurations() {
    return leader.facts(Configured.class).stream().map(Configured::configuration).toList();
  }

  @Test
  void aNewServerIsALearnerUntilItHasCaughtUp() {
    ask(1, new TargetMembership.Voting(FOURTH), 0);
    leader.acknowledge("n2");
    leader.fire("heartbeat");
    leader.acknowledge("n2", "n3");
    Configuration learning = THREE.withLearners(List.of(FOURTH));
    assertThat(configurations()).containsExactly(learning);

    leader.acknowledge("n4");
    leader.acknowledge("n4");
    assertThat(configurations()).as("two of four voters have answered").containsExactly(learning);
    leader.acknowledge("n2");
    assertThat(configurations()).containsExactly(learning, learning.promoting(FOURTH));
    assertThat(leader.facts(CaughtUp.class)).containsExactly(new CaughtUp(1, N4));

    leader.acknowledge("n2", "n4");
    leader.acknowledge("n2", "n4");
    assertThat(leader.takeSentTo("admin")).containsExactly(new OrderDone(1));
  }

  @Test
  void aChangeOfAnOutdatedConfigurationIsNotMade() {
    ask(1, new TargetMembership.Gone(N3), 5);
    leader.acknowledge("n2");

    assertThat(leader.takeSentTo("admin")).containsExactly(new MembersChanged(1));
    assertThat(configurations()).isEmpty();
  }

  @Test
  void aLateRequestDoesNotReplaceANewerOne() {
    ask(2, new TargetMembership.Gone(N3), 0);
    ask(1, new TargetMembership.Gone(N2), 0);
    leader.acknowledge("n2", "n3");

    assertThat(configurations()).containsExactly(voters(1, 2));
  }

  @Test
  void aVoterAlreadyReceivesTheLog() {
    ask(1, new TargetMembership.Learning(Member.initial(N2)), 0);
    leader.acknowledge("n2");

    assertThat(leader.takeSentTo("admin")).containsExactly(new OrderDone(1));
  }

  @Test
  void theLastVoterStays() {
    OneServer alone = new OneServer(RaftConfig.DEFAULT, voters(1)).lead();
    alone.receive("admin", new ChangeMembers(1, new TargetMembership.Gone(N1), 0));

    assertThat(alone.takeSentTo("admin"))
        .containsExactly(new OrderRefused(1, "n1 is the last voter"));
  }

  @Test
  void aLearnerThatIsSlowInEveryRoundIsRefused() {
    ask(1, new TargetMembership.Voting(FOURTH), 0);
    leader.acknowledge("n2");
    List<RaftMessage> answers = new ArrayList<>();
    for (int round = 1; round <= 12; round++) {
      leader.context().pass(Duration.ofSeconds(1));
      long reached = leader.view().lastIndex();
      leader.receive("c1", new ClientRequest(SESSION, round, new KvOperation.Put("k", "v")));
      leader.receive("n4", new AppendAccepted(1, reached, 1));
      leader.acknowledge("n2");
      answers.addAll(leader.takeSentTo("admin"));
    }

    assertThat(answers).containsExactly(new OrderRefused(1, "n4 does not keep up with the log"));
  }

  /** Lets heartbeats pass that only these followers answer, and returns what the admin is told. */
  private List<RaftMessage> heartbeats(long count, String... answering) {
    List<RaftMessage> answers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      leader.context().pass(RaftConfig.DEFAULT.heartbeat());
      leader.fire("heartbeat");
      for (String follower : answering) {
        leader.acknowledge(follower);
        answers.addAll(leader.takeSentTo("admin"));
      }
    }
    return answers;
  }

  private void beginToAddN4() {
    ask(1, new TargetMembership.Voting(FOURTH), 0);
    leader.acknowledge("n2");
  }

  @Test
  void aLearnerThatIsSilentForTenElectionTimeoutsIsRefused() {
    beginToAddN4();

    assertThat(heartbeats(SILENT_HEARTBEATS, "n2")).isEmpty();
    assertThat(heartbeats(2, "n2")).containsExactly(N4_IS_SILENT);
    assertThat(leader.facts(AddGivenUp.class)).containsExactly(new AddGivenUp(N4));
  }

  @Test
  void aRetryOfAnAbortedChangeIsRefusedAgain() {
    beginToAddN4();
    heartbeats(SILENT_HEARTBEATS + 2, "n2");

    ask(1, new TargetMembership.Voting(FOURTH), 0);

    assertThat(heartbeats(5, "n2", "n4")).containsExactly(N4_IS_SILENT);
    assertThat(configurations()).containsExactly(THREE.withLearners(List.of(FOURTH)));
  }

  @Test
  void aNewRequestGivesASilentLearnerTheWholeTimeAgain() {
    beginToAddN4();
    heartbeats(SILENT_HEARTBEATS + 2, "n2");

    ask(2, new TargetMembership.Voting(FOURTH), leader.view().lastIndex());

    assertThat(heartbeats(SILENT_HEARTBEATS - 1, "n2")).isEmpty();
    assertThat(heartbeats(5, "n2", "n4")).containsExactly(new OrderDone(2));
  }

  @Test
  void aLearnerThatAnswersWithoutProgressIsNotSilent() {
    beginToAddN4();

    for (int i = 0; i < 3; i++) {
      assertThat(heartbeats(SILENT_HEARTBEATS - 1, "n2")).isEmpty();
      leader.receive("n4", new AppendRejected(1, 1, 0, 1, 1));
    }

    assertThat(heartbeats(5, "n2", "n4")).containsExactly(new OrderDone(1));
  }

  @Test
  void aPauseOfTheLeaderIsNotTheSilenceOfALearner() {
    beginToAddN4();

    leader.context().pass(Duration.ofMinutes(1));

    assertThat(heartbeats(5, "n2", "n4")).containsExactly(new OrderDone(1));
  }

  @Test
  void aLearnerThatFallsSilentAfterItHasCaughtUpIsRefused() {
    beginToAddN4();
    leader.acknowledge("n4");

    // With n3 down, the four voters would have no majority without n4.
    assertThat(heartbeats(SILENT_HEARTBEATS + 2, "n2")).containsExactly(N4_IS_SILENT);
  }

  private void removeN3() {
    ask(1, new TargetMembership.Gone(N3), 0);
    leader.acknowledge("n2");
    leader.acknowledge("n2");
  }

  private boolean sendsHeartbeatToN3() {
    leader.takeSent();
    leader.fire("heartbeat");
    return !leader.takeSentTo("n3").isEmpty();
  }

  @Test
  void aRemovedServerGetsTheLogUntilItKnowsThatItsRemovalIsCommitted() {
    removeN3();
    leader.receive("n3", new AppendAccepted(1, 2, 0));
    leader.receive("n3", new AppendAccepted(1, 1, 99));
    assertThat(sendsHeartbeatToN3()).isTrue();

    leader.acknowledge("n3");
    assertThat(sendsHeartbeatToN3()).isFalse();
    assertThat(leader.facts(Matched.class)).doesNotContain(new Matched(1, N3, 2));
  }

  @Test
  void aSilentRemovedServerGetsTheLogForOneElectionTimeout() {
    leader.context().pass(Duration.ofSeconds(1));
    removeN3();
    leader.context().pass(RaftConfig.DEFAULT.electionTimeout().max().minusNanos(1));
    assertThat(sendsHeartbeatToN3()).isTrue();

    leader.context().pass(Duration.ofNanos(1));
    assertThat(sendsHeartbeatToN3()).isFalse();
  }

  @Test
  void aRemovedCandidateIsToldTheCommittedMembersAndDeposesNobody() {
    removeN3();
    leader.takeSent();
    leader.receive("n3", new RequestVote(5, 0, 9, 4, false));
    leader.receive("n3", new AppendRejected(5, 0, 0, 1, 0));

    assertThat(leader.takeSentTo("n3")).containsExactly(new Superseded(1, voters(1, 2), 2));
    assertThat(leader.view().role()).isEqualTo(Role.LEADER);
  }

  @Test
  void aRemovedServerRedirectsClientsToEachVoterOfTheNewestConfigurationInTurn() {
    OneServer removed = new OneServer(RaftConfig.DEFAULT, THREE);
    removed.receive("n2", new Superseded(0, voters(3, 4), 9));
    removed.receive("n3", new Superseded(0, voters(2, 3), 5));
    for (long number = 1; number <= 3; number++) {
      removed.receive("admin", new AskMembers(number, false));
    }

    assertThat(removed.takeSentTo("admin"))
        .map(answer -> ((AskElsewhere) answer).hint().orElseThrow())
        .containsExactly(N3, N4, N3);
  }

  @Test
  void aFollowerCampaignsOnlyUntilItsRemovalIsCommitted() {
    OneServer uncommitted = new OneServer(RaftConfig.DEFAULT, THREE);
    uncommitted.hear(0, voters(2, 3));
    uncommitted.fire("election timeout");
    uncommitted.receive("n2", new Vote(2, true));
    assertThat(uncommitted.view().role())
        .as("its own vote does not count")
        .isEqualTo(Role.CANDIDATE);
    uncommitted.receive("n3", new Vote(2, true));
    assertThat(uncommitted.view().role()).isEqualTo(Role.LEADER);

    OneServer committed = new OneServer(RaftConfig.DEFAULT, THREE);
    committed.hear(2, voters(2, 3), voters(2, 3, 4));
    committed.fire("election timeout");
    assertThat(committed.view().role()).isEqualTo(Role.FOLLOWER);
    assertThat(committed.view().leader()).isEmpty();
    assertThat(committed.facts(Removed.class)).containsExactly(new Removed(1));
  }

  @Test
  void aSnapshotKeepsTheConfigurationAtItsIndexAndTheLogKeepsLaterOnes() {
    OneServer follower = new OneServer(RaftConfig.DEFAULT.withSnapshots(2, 1), THREE);
    follower.hear(2, new Command.NoOp(), voters(1, 2), voters(1, 2, 4));
    follower.restart();
    follower.receive(
        "n2", new AppendEntries(2, 0, 2, 1, List.of(new Entry(2, new Command.NoOp())), 2, 0));

    assertThat(follower.facts(Configured.class))
        .endsWith(
            new Configured(3, voters(1, 2, 4)),
            new Configured(3, voters(1, 2, 4)),
            new Configured(2, voters(1, 2)));
    assertThat(follower.facts(SnapshotLoaded.class))
        .containsExactly(
            new SnapshotLoaded(2, 1, follower.facts(SnapshotTaken.class).getFirst().digest()));
  }

  @Test
  void aVoteOfANonVoterDoesNotCount() {
    OneServer candidate = new OneServer(RaftConfig.DEFAULT, THREE.withLearners(List.of(FOURTH)));
    candidate.fire("election timeout");
    candidate.receive("n4", new Vote(1, true));

    assertThat(candidate.takeSent()).map(Sent::to).containsExactly("n2", "n3");
    assertThat(candidate.view().role()).isEqualTo(Role.CANDIDATE);
  }
}
