package dev.faultline.protocols.raft;

import static dev.faultline.protocols.raft.OneServer.N1;
import static dev.faultline.protocols.raft.OneServer.N2;
import static dev.faultline.protocols.raft.OneServer.N3;
import static dev.faultline.protocols.raft.OneServer.SESSION;
import static dev.faultline.protocols.raft.OneServer.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.PreVote;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.service.KvOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An invariant cannot object to a step that the server does not report. */
class ReportedFactsTest {
  private static final Command NO_OP = new Command.NoOp();
  private static final Command WRITE = new Command.Write(SESSION, 1, new KvOperation.Put("k", "v"));

  private static OneServer oneOfThree(RaftConfig config) {
    return new OneServer(config, voters(1, 2, 3));
  }

  private static long digestAfter(Command... commands) {
    OneServer follower = oneOfThree(RaftConfig.DEFAULT.withSnapshots(commands.length, 1));
    follower.hear(commands.length, commands);
    return follower.facts(SnapshotTaken.class).getFirst().digest();
  }

  @Test
  void aLeaderReportsItsElectionAndEachStepOfAWrite() {
    OneServer leader = oneOfThree(RaftConfig.DEFAULT).lead("n2");
    leader.receive("c1", new ClientRequest(SESSION, 1, new KvOperation.Put("k", "v")));
    leader.acknowledge("n3");

    assertThat(leader.facts(RaftFact.class))
        .containsExactly(
            new Recovered(0, Optional.empty(), 0, 0),
            new BecameCandidate(1),
            new Voted(1, N1),
            new BecameLeader(1, 0, 0),
            new Appended(1, 1, 0, NO_OP),
            new Matched(1, N2, 1),
            new Committed(1, 1, 1, true),
            new Applied(1, 1, NO_OP),
            new Appended(2, 1, 1, WRITE),
            new Matched(1, N3, 2),
            new Committed(2, 1, 1, true),
            new Applied(2, 1, WRITE),
            new Acknowledged(SESSION, 1, 2));
  }

  @Test
  void aFollowerReportsItsVoteAndEachChangeOfItsLog() {
    OneServer follower = oneOfThree(RaftConfig.DEFAULT);
    follower.hear(1, NO_OP, WRITE);
    follower.receive("n3", new RequestVote(3, 0, 2, 2, false));
    follower.receive("n3", new AppendEntries(3, 0, 1, 1, List.of(new Entry(2, NO_OP)), 1, 0));
    follower.restart();

    assertThat(follower.facts(RaftFact.class))
        .containsExactly(
            new Recovered(0, Optional.empty(), 0, 0),
            new BecameFollower(1),
            new Appended(1, 1, 0, NO_OP),
            new Appended(2, 1, 1, WRITE),
            new Committed(1, 1, 1, false),
            new Applied(1, 1, NO_OP),
            new BecameFollower(3),
            new Voted(3, N3),
            new Truncated(2),
            new Appended(2, 2, 1, NO_OP),
            new Recovered(3, Optional.of(N3), 2, 2));
  }

  @Test
  void aLeaderReportsItsFirstReadAndWhetherAnybodyConfirmedIt() {
    OneServer leader = oneOfThree(RaftConfig.DEFAULT).lead("n2");
    OneServer alone = new OneServer(RaftConfig.DEFAULT, voters(1)).lead();
    for (long sequence = 1; sequence <= 2; sequence++) {
      ClientRequest read = new ClientRequest(SESSION, sequence, new KvOperation.Get("k"));
      alone.receive("c1", read);
      leader.receive("c1", read);
      leader.acknowledge("n2");
    }

    assertThat(leader.facts(ReadsBegan.class)).containsExactly(new ReadsBegan(1, false));
    assertThat(alone.facts(ReadsBegan.class)).containsExactly(new ReadsBegan(1, true));
  }

  @Test
  void aLeaderReportsTheLossOfItsMajorityAndStopsItsTimers() {
    OneServer leader = oneOfThree(RaftConfig.DEFAULT.withCheckQuorum(true)).lead("n2");
    leader.context().runFor(Duration.ofSeconds(2));

    assertThat(leader.facts(LostQuorum.class)).containsExactly(new LostQuorum(1));
    assertThat(leader.facts(RaftFact.class))
        .containsSequence(new LostQuorum(1), new BecameFollower(1), new BecameCandidate(2));
    assertThat(leader.context().timer("heartbeat").isRunning()).isFalse();
  }

  @Test
  void aPreCandidateReportsItselfAndRetriesWithoutItsEarlierPreVotes() {
    OneServer server = new OneServer(RaftConfig.DEFAULT.withPreVote(true), voters(1, 2, 3, 4, 5));
    for (String voter : List.of("n2", "n3")) {
      server.fire("election timeout");
      server.receive(voter, new PreVote(0, true));
    }

    assertThat(server.facts(BecamePreCandidate.class))
        .hasSize(2)
        .containsOnly(new BecamePreCandidate(0));
    assertThat(server.view().term()).isZero();
  }

  @Test
  void theDigestOfASnapshotDependsOnTheDataAndTheMembers() {
    assertThat(digestAfter(WRITE, NO_OP)).isEqualTo(digestAfter(WRITE, NO_OP));
    assertThat(
            List.of(
                digestAfter(NO_OP),
                digestAfter(WRITE),
                digestAfter(voters(1, 2)),
                digestAfter(voters(1, 3))))
        .doesNotHaveDuplicates();
  }
}
