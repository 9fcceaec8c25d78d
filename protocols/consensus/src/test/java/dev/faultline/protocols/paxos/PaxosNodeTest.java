package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Accepted;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One server of three, n1, message by message (Paxos Made Simple, section 2). */
class PaxosNodeTest {
  private static final List<NodeId> SERVERS = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
  private static final PaxosConfig THRIFTY =
      ConfigOverrides.with(PaxosConfig.DEFAULT, "thrifty", true);
  private static final ClientRequest REQUEST = new ClientRequest("k", "own");
  private final FakeContext<PaxosMessage> context = new FakeContext<>("n1");

  private PaxosNode start(PaxosConfig config) {
    PaxosNode node = new PaxosNode(context, Roles.of(config, SERVERS), config, new PaxosRules());
    node.start();
    context.fakeDisk().completeSyncs();
    return node;
  }

  private List<Sent<PaxosMessage>> receive(PaxosNode node, String from, PaxosMessage message) {
    node.receive(NodeId.of(from), message);
    context.fakeDisk().completeSyncs();
    return context.takeSent();
  }

  private static Ballot own(long round) {
    return new Ballot(round, SERVERS.getFirst(), 1);
  }

  private static Proposal rivals(long round, String value) {
    return new Proposal(new Ballot(round, SERVERS.getLast(), 1), value);
  }

  @Test
  void aRefusedProposerBacksOffOutbidsItsRivalAndAdoptsTheHighestAcceptedValue() {
    PaxosNode node = start(PaxosConfig.DEFAULT);
    assertThat(receive(node, "c1", REQUEST))
        .map(Sent::message)
        .hasSize(3)
        .containsOnly(new Prepare("k", own(1)));
    assertThat(receive(node, "n2", new Refused("k", own(1), rivals(4, "b").ballot()))).isEmpty();
    context.runFor(PaxosConfig.DEFAULT.backOff().max());
    assertThat(context.takeSent()).map(Sent::message).containsOnly(new Prepare("k", own(5)));

    assertThat(receive(node, "n1", new Promise("k", own(1), Optional.empty()))).isEmpty();
    assertThat(receive(node, "n2", new Promise("k", own(5), Optional.of(rivals(4, "b")))))
        .isEmpty();
    assertThat(receive(node, "n3", new Promise("k", own(5), Optional.of(rivals(3, "a")))))
        .map(Sent::message)
        .containsOnly(new Accept("k", new Proposal(own(5), "b")));
    assertThat(receive(node, "n1", new Promise("k", own(5), Optional.empty()))).isEmpty();
    assertThat(context.timer("ballot for k").delayNanos())
        .isEqualTo(PaxosConfig.DEFAULT.timeout().toNanos());
  }

  @Test
  void aProposerDoublesItsTimeoutAndStopsOnceNoClientAsksAnyMore() {
    PaxosNode node = start(PaxosConfig.DEFAULT);
    context.pass(Duration.ofSeconds(5));
    receive(node, "c1", REQUEST);
    context.runFor(Duration.ofSeconds(10));

    // Ballots begin after 0, 100, 300 and 700 ms, and the longest timeout is 800 ms.
    assertThat(context.facts()).filteredOn(PaxosFact.BallotStarted.class::isInstance).hasSize(4);
    assertThat(context.timer("ballot for k").isRunning()).isFalse();
  }

  @Test
  void aLearnerCountsAQuorumOfOneBallotAndTellsTheOthersOnce() {
    PaxosNode node = start(PaxosConfig.DEFAULT);
    Proposal chosen = rivals(2, "a");
    receive(node, "c1", REQUEST);
    assertThat(node.view()).isEqualTo(new SynodView(1, 0, 1, 0, false));
    assertThat(receive(node, "n1", new Accepted("k", rivals(1, "a")))).isEmpty();
    assertThat(receive(node, "n2", new Accepted("k", chosen))).isEmpty();

    assertThat(receive(node, "n3", new Accepted("k", chosen)))
        .containsExactly(
            new Sent<>("n2", new Decided("k", chosen)),
            new Sent<>("n3", new Decided("k", chosen)),
            new Sent<>("c1", new Answer("k", "own", "a")));
    assertThat(receive(node, "n2", new Decided("k", chosen))).isEmpty();
    assertThat(receive(node, "c2", REQUEST))
        .containsExactly(new Sent<>("c2", new Answer("k", "own", "a")));
    assertThat(context.facts())
        .filteredOn(PaxosFact.Learned.class::isInstance)
        .containsExactly(new PaxosFact.Learned("k", chosen, true));
    assertThat(context.timer("ballot for k").isRunning()).isFalse();
    assertThat(node.view()).isEqualTo(new SynodView(1, 0, 0, 1, false));
  }

  @Test
  void anAcceptorKeepsItsPromiseAndItsAcceptanceAcrossARestart() {
    Proposal accepted = rivals(2, "a");
    receive(start(PaxosConfig.DEFAULT), "n3", new Accept("k", accepted));
    PaxosNode node = start(PaxosConfig.DEFAULT);
    Ballot lower = rivals(1, "b").ballot();
    Ballot higher = rivals(3, "b").ballot();

    assertThat(receive(node, "n3", new Prepare("k", lower)))
        .map(Sent::message)
        .containsExactly(new Refused("k", lower, accepted.ballot()));
    assertThat(receive(node, "n3", new Prepare("k", higher)))
        .map(Sent::message)
        .containsExactly(new Promise("k", higher, Optional.of(accepted)));
    assertThat(receive(node, "n3", new Accept("k", accepted)))
        .map(Sent::message)
        .containsExactly(new Refused("k", accepted.ballot(), higher));
    assertThat(context.facts())
        .containsExactly(
            new PaxosFact.Started(0),
            new PaxosFact.ProposalAccepted("k", accepted),
            new PaxosFact.Started(1),
            new PaxosFact.Promised("k", higher, Optional.of(accepted)));
  }

  @Test
  void aServerThatLostASyncedRecordHalts() {
    receive(start(PaxosConfig.DEFAULT), "n3", new Accept("k", rivals(2, "a")));
    context.fakeDisk().wal().damage(0);
    PaxosNode node = start(PaxosConfig.DEFAULT);

    assertThat(receive(node, "n3", new Accept("k", rivals(3, "a")))).isEmpty();
    assertThat(context.facts()).endsWith(new PaxosFact.FoundDamage(0));
    assertThat(node.view().halted()).isTrue();
  }

  @Test
  void aServerThatIsNoProposerMakesAnIncarnationDurableBeforeItsFirstBallot() {
    PaxosNode node =
        start(ConfigOverrides.with(PaxosConfig.DEFAULT, "proposers", SERVERS.subList(1, 3)));

    assertThat(receive(node, "c1", REQUEST)).isEmpty();
    assertThat(receive(node, "c1", REQUEST))
        .map(Sent::message)
        .containsOnly(new Prepare("k", own(1)));
  }

  @Test
  void aThriftyProposerAsksOneQuorumAndTurnsToAnotherAcceptorAfterATimeout() {
    PaxosNode node = start(THRIFTY);
    List<String> asked = receive(node, "c1", REQUEST).stream().map(Sent::to).toList();
    assertThat(asked).hasSize(2).contains("n1");
    receive(node, "n1", new Promise("k", own(1), Optional.empty()));
    context.timer("ballot for k").fire();

    assertThat(context.takeSent()).map(Sent::to).contains("n1").anyMatch(to -> !asked.contains(to));
  }
}
