package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.order.Order;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.quorum.Members;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Phase 1 of a candidate, and of a leader whose voters change (Paxos Made Simple, section 3). */
class PreparePhaseTest {
  private static final NodeId N3 = OneServer.OWN.server();
  private final OneServer server = OneServer.with("window", 1L);

  @Test
  void eachBallotNeedsItsOwnPromises() {
    OneServer oneOfFive = new OneServer(MultiPaxosConfig.DEFAULT, 5);
    oneOfFive.onElectionTimeout();
    oneOfFive.promise("n1", 0, 0);
    oneOfFive.takeSent();
    oneOfFive.onElectionTimeout();
    assertThat(oneOfFive.takeSent()).map(Sent::to).containsExactly("n1", "n2", "n4", "n5");

    Ballot second = new Ballot(2, N3);
    oneOfFive.receive("n2", new Promise(0, second, 1, 0, List.of(), List.of()));
    assertThat(oneOfFive.view().role()).isEqualTo(Role.CANDIDATE);
    assertThat(oneOfFive.facts(MultiPaxosFact.Promised.class))
        .map(MultiPaxosFact.Promised::ballot)
        .containsExactly(OneServer.OWN, second);
  }

  @Test
  void aNewLeaderProposesAgainWhatItAcceptedItself() {
    server.hear(1, 0, OneServer.A);
    server.onElectionTimeout();
    Ballot second = new Ballot(2, N3);
    server.receive("n2", new Promise(0, second, 1, 0, List.of(), List.of()));

    assertThat(server.facts(MultiPaxosFact.Proposed.class))
        .containsExactly(new MultiPaxosFact.Proposed(1, second, OneServer.A));
  }

  @Test
  void aLeaderAsksNewVotersWithEachHeartbeatUntilAQuorumOfThemHasPromised() {
    server.lead();
    server.receive("c1", new Ask(7, new Order.Remove(NodeId.of("n2"))));
    server.accept("n1", 1, 1);
    server.put(1, "v");
    server.takeSent();
    server.context().timer("heartbeat").fire();
    assertThat(server.takeSentTo("n1")).contains(new Prepare(0, OneServer.OWN, 2, Ballot.NONE));
    assertThat(server.proposed()).containsExactly(1L);

    server.promise("n1", 0, 0);
    assertThat(server.proposed()).containsExactly(1L, 2L);
  }

  @Test
  void aServerWithABlankDiskNeverCampaigns() {
    FakeContext<MultiPaxosMessage> blank = new FakeContext<>("n3");
    new MultiPaxosNode(
            blank, List.of(NodeId.of("n1"), N3), MultiPaxosConfig.DEFAULT, new MultiPaxosRules())
        .start();
    blank.runFor(Duration.ofSeconds(1));
    blank.fakeDisk().completeSyncs();

    assertThat(blank.takeSent()).isEmpty();
  }

  @Test
  void aServerThatHeedsARivalOfItsLiveLeaderReportsThatForTheInvariant() {
    FakeContext<MultiPaxosMessage> context = new FakeContext<>("n3");
    Storage.format(context.disk());
    NodeId leader = OneServer.FIRST.server();
    NodeId rival = NodeId.of("n2");
    MultiPaxosRules flawed =
        new MultiPaxosRules() {
          @Override
          protected boolean ignoresCandidate(boolean hearsOther) {
            return false;
          }
        };
    MultiPaxosNode node =
        new MultiPaxosNode(
            context,
            List.of(leader, rival, N3),
            ConfigOverrides.with(MultiPaxosConfig.DEFAULT, "checkQuorum", true),
            flawed);
    node.start();
    node.receive(leader, new Accept(0, OneServer.FIRST, 1, List.of(), 0, 0));
    node.receive(rival, new Prepare(0, new Ballot(2, rival), 1, Ballot.NONE));

    assertThat(context.facts())
        .contains(new MultiPaxosDiagnosticFact.HeededRival(OneServer.FIRST, rival));
  }

  @Test
  void theLargestElectorateIgnoresTheVoteOfANonMember() {
    List<NodeId> servers =
        IntStream.rangeClosed(1, Members.MOST).mapToObj(i -> NodeId.of("n" + i)).toList();
    Configuration voters = Configuration.initial(servers);
    Electorate.Tally tally =
        new Configurations(MultiPaxosConfig.DEFAULT.quorum(), 1, voters).at(1).tally(Phase.ACCEPT);
    voters.voters().subList(0, Members.MOST / 2).forEach(tally::add);

    tally.add(new Member(NodeId.of("n65"), 0));
    assertThat(tally.isQuorum()).isFalse();

    tally.add(voters.voters().getLast());
    assertThat(tally.isQuorum()).isTrue();
  }
}
