package dev.faultline.protocols.multipaxos;

import static dev.faultline.protocols.multipaxos.OneServer.A;
import static dev.faultline.protocols.multipaxos.OneServer.B;
import static dev.faultline.protocols.multipaxos.OneServer.FIRST;
import static dev.faultline.protocols.multipaxos.OneServer.OWN;
import static dev.faultline.protocols.multipaxos.OneServer.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.order.Order;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskElsewhere;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.NotLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Rejected;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionExpired;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionOpened;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.StandNow;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The leader's side of phase 2: batches, pipelines, retransmission and stepping down. */
class ReplicationTest {
  private static final Ballot HIGHER = new Ballot(2, NodeId.of("n2"));

  private static OneServer leaderWith(String setting, Object value) {
    OneServer leader = OneServer.with(setting, value);
    leader.lead();
    return leader;
  }

  /** Returns the first slots of the batches that n1 was sent since the last call. */
  private static List<Long> batches(OneServer leader) {
    return leader.takeSentTo("n1").stream()
        .map(Accept.class::cast)
        .filter(batch -> !batch.values().isEmpty())
        .map(Accept::firstSlot)
        .toList();
  }

  private static void put(OneServer leader, int count) {
    for (int sequence = 1; sequence <= count; sequence++) {
      leader.put(sequence, "v");
    }
  }

  @Test
  void aFullPipelineHoldsValuesBackForOneLargerBatch() {
    OneServer leader = leaderWith("pipeline", 2L);
    put(leader, 4);
    assertThat(batches(leader)).containsExactly(1L, 2L);

    leader.accept("n1", 2, 1);
    assertThat(leader.takeSentTo("n1"))
        .singleElement()
        .matches(sent ->
            sent instanceof Accept batch && batch.firstSlot() == 3 && batch.values().size() == 2);
  }

  @Test
  void aHeartbeatWithoutProgressResendsBatchesOfAtMostTheConfiguredSize() {
    OneServer leader = leaderWith("entriesPerAppend", 2L);
    put(leader, 6);
    leader.accept("n1", 1, 1);
    leader.takeSent();

    leader.context().timer("heartbeat").fire();
    assertThat(batches(leader)).isEmpty();
    leader.context().timer("heartbeat").fire();
    assertThat(batches(leader)).containsExactly(2L, 4L, 6L);
  }

  @Test
  void aBatchIsResentOnceThreeLaterOnesAreAcknowledged() {
    OneServer leader = leaderWith("pipeline", 8L);
    put(leader, 5);
    leader.takeSent();
    leader.accept("n1", 1, 1);
    leader.accept("n1", 3, 1);
    leader.accept("n1", 1, 0);
    leader.accept("n1", 4, 1);
    assertThat(batches(leader)).isEmpty();

    leader.accept("n1", 5, 1);
    assertThat(batches(leader)).containsExactly(2L);
  }

  @Test
  void slotsAreChosenInAnyOrderButExecutedInOrder() {
    OneServer leader = leaderWith("pipeline", 8L);
    put(leader, 3);
    leader.accept("n1", 2, 1);
    assertThat(leader.view().chosen()).isZero();

    leader.accept("n2", 1, 2);
    assertThat(leader.facts(MultiPaxosFact.Chosen.class))
        .map(MultiPaxosFact.Chosen::slot)
        .containsExactly(2L, 1L);
    assertThat(leader.facts(MultiPaxosFact.Acknowledged.class))
        .containsExactly(
            new MultiPaxosFact.Acknowledged(SESSION, 1, 1),
            new MultiPaxosFact.Acknowledged(SESSION, 2, 2));
  }

  @Test
  void aDeposedLeaderRedirectsItsProposedAndQueuedCommandsAndItsReads() {
    OneServer leader = leaderWith("window", 1L);
    put(leader, 3);
    leader.accept("n1", 1, 1);
    leader.read(4);
    assertThat(leader.proposed()).containsExactly(1L, 2L);
    leader.takeSent();
    leader.receive("n2", new Rejected(0, HIGHER));

    assertThat(leader.takeSentTo("c1"))
        .containsExactlyInAnyOrder(
            new NotLeader(SESSION, 2, Optional.empty()),
            new NotLeader(SESSION, 3, Optional.empty()),
            new NotLeader(SESSION, 4, Optional.empty()));
    assertThat(leader.context().timer("heartbeat").isRunning()).isFalse();
    assertThat(leader.context().timer("election timeout").isRunning()).isTrue();
  }

  @Test
  void aLeaderStepsDownAfterAnElectionTimeoutWithoutAQuorum() {
    OneServer leader = leaderWith("checkQuorum", true);
    for (int i = 0; i < 10; i++) {
      leader.accept("n1", 1, 0);
      leader.context().runFor(Duration.ofMillis(100));
    }
    assertThat(leader.facts(MultiPaxosFact.LostQuorum.class)).isEmpty();

    leader.context().runFor(Duration.ofMillis(600));
    assertThat(leader.facts(MultiPaxosFact.LostQuorum.class))
        .containsExactly(new MultiPaxosFact.LostQuorum(OWN));
    assertThat(leader.view().role()).isNotEqualTo(Role.LEADER);
  }

  @Test
  void aDeposedLeaderNoLongerChecksItsQuorum() {
    OneServer leader = leaderWith("checkQuorum", true);
    leader.receive("n2", new Rejected(0, HIGHER));
    leader.context().runFor(Duration.ofSeconds(1));

    assertThat(leader.facts(MultiPaxosFact.LostQuorum.class)).isEmpty();
  }

  @Test
  void aLeaderReportsItsFirstReadForTheInvariants() {
    OneServer leader = leaderWith("pipeline", 8L);
    put(leader, 1);
    leader.accept("n1", 1, 1);
    for (long sequence = 2; sequence <= 3; sequence++) {
      leader.read(sequence);
      leader.confirm("n1", leader.beat());
    }

    assertThat(leader.facts(MultiPaxosDiagnosticFact.ReadsBegan.class))
        .containsExactly(new MultiPaxosDiagnosticFact.ReadsBegan(OWN, 1, false));
  }

  @Test
  void aSessionIsNamedAfterTheSlotOfItsRegistration() {
    OneServer leader = leaderWith("sessions", 5L);
    leader.receive("c1", new SessionRequest(SESSION, 1));
    leader.accept("n1", 1, 1);
    Session unknown = new Session(SESSION.client(), 9);
    leader.receive("c1", new ClientRequest(unknown, 2, new KvOperation.Put("k", "v")));
    leader.accept("n1", 2, 1);

    assertThat(leader.takeSentTo("c1"))
        .containsExactly(
            new SessionOpened(SESSION, 1, new Session(SESSION.client(), 1)),
            new SessionExpired(unknown, 2));
  }

  @Test
  void aFollowerRedirectsRegistrationsAndAdminCommands() {
    OneServer follower = OneServer.with("sessions", 5L);
    follower.hear(1, 0);
    follower.receive("c1", new SessionRequest(SESSION, 1));
    follower.receive("c1", new Ask(7, new Order.Remove(OWN.server())));

    Optional<NodeId> leader = Optional.of(FIRST.server());
    assertThat(follower.takeSentTo("c1"))
        .containsExactly(new NotLeader(SESSION, 1, leader), new AskElsewhere(7, leader));
  }

  @Test
  void aRemovedLeaderHandsOverToTheVoterThatKnowsMost() {
    OneServer leader = leaderWith("window", 1L);
    leader.receive("c1", new Ask(7, new Order.Remove(OWN.server())));
    leader.accept("n1", 1, 1);
    leader.promise("n1", 0, 0);
    leader.receive("n2", new Accepted(0, OWN, 1, 1, 1, 0));
    leader.takeSent();
    leader.context().timer("heartbeat").fire();

    assertThat(leader.takeSent())
        .filteredOn(sent -> sent.message() instanceof StandNow)
        .containsExactly(new Sent<>("n2", new StandNow(0, OWN)));
  }

  @Test
  void aMembershipChangeIsReportedWhenItIsChosenAndWhenItTakesEffect() {
    OneServer follower = OneServer.with("window", 2L);
    List<NodeId> all = Stream.of("n1", "n2", "n3", "n4").map(NodeId::of).toList();
    Configuration next = Configuration.initial(all.subList(1, 4));
    follower.hear(1, 1, next, A);
    assertThat(follower.facts(MultiPaxosFact.MembersChosen.class))
        .containsExactly(new MultiPaxosFact.MembersChosen(1, 3, next, all, 3));
    assertThat(follower.facts(MultiPaxosFact.MembersGovern.class)).isEmpty();

    follower.hear(3, 3, B);
    assertThat(follower.facts(MultiPaxosFact.MembersGovern.class))
        .containsExactly(new MultiPaxosFact.MembersGovern(2, next.servers(), 2));
  }
}
