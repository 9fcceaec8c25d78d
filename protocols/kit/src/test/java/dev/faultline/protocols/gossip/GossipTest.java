package dev.faultline.protocols.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.gossip.GossipFact.MemberSuspected;
import dev.faultline.protocols.gossip.GossipMessage.Ack;
import dev.faultline.protocols.gossip.GossipMessage.Beat;
import dev.faultline.protocols.gossip.GossipMessage.Beats;
import dev.faultline.protocols.gossip.GossipMessage.Ping;
import dev.faultline.protocols.gossip.GossipMessage.PingRequest;
import dev.faultline.protocols.gossip.GossipMessage.State;
import dev.faultline.protocols.gossip.GossipMessage.Status;
import dev.faultline.protocols.gossip.GossipSettings.Detector;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** One member; the test plays the others. */
class GossipTest {
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final NodeId SELF = NodeId.of("n1");
  private static final NodeId OTHER = NodeId.of("n2");

  private final FakeContext<GossipMessage> context = new FakeContext<>("n1");
  private final List<NodeId> told = new ArrayList<>();

  private Gossip member(int members, int fanOut, Detector detector) {
    PhiSettings phi = new PhiSettings(8, 100, Duration.ofMillis(1), Duration.ZERO);
    Gossip gossip =
        new Gossip(
            context,
            Tier.SERVERS.numbered(members),
            new GossipSettings(ROUND, fanOut, detector, phi),
            told::add);
    gossip.start();
    context.timer("round").restart(ROUND); // tests count whole rounds from the start
    return gossip;
  }

  private static Ping saying(NodeId member, long incarnation, State state) {
    return new Ping(OTHER, 1, List.of(new Status(member, incarnation, state)));
  }

  @Test
  void eachRoundTellsSoManyDifferentOthers() {
    member(5, 3, Detector.SWIM);

    context.runFor(ROUND);

    assertThat(told).hasSize(3).doesNotHaveDuplicates().doesNotContain(SELF);
  }

  @Test
  void anAnswerByWayOfAnotherCounts() {
    Gossip gossip = member(5, 1, Detector.SWIM);
    context.runFor(ROUND.multipliedBy(3).dividedBy(2));
    List<FakeContext.Sent<GossipMessage>> sent = context.takeSent();
    Ping ping = (Ping) sent.getFirst().message();
    assertThat(sent).map(FakeContext.Sent::to).hasSize(4).doesNotHaveDuplicates();

    gossip.receive(NodeId.of(sent.getLast().to()), new Ack(SELF, ping.probe(), List.of()));
    context.runFor(ROUND);

    assertThat(context.facts()).isEmpty();
  }

  @Test
  void aMemberProbesForAnotherAndHandsTheAnswerBack() {
    Gossip gossip = member(3, 1, Detector.SWIM);
    Ack ack = new Ack(OTHER, 7, List.of());

    gossip.receive(OTHER, new PingRequest(NodeId.of("n3"), 7, List.of()));
    gossip.receive(NodeId.of("n3"), ack);

    assertThat(context.takeSent())
        .containsExactly(
            new FakeContext.Sent<>("n3", new Ping(OTHER, 7, List.of())),
            new FakeContext.Sent<>("n2", ack));
  }

  @Test
  void theSilentAreSuspectedThenDeadAndBackWithALaterIncarnation() {
    Gossip gossip = member(2, 1, Detector.SWIM);
    context.runFor(ROUND.multipliedBy(6));
    assertThat(context.facts()).containsExactly(new MemberSuspected(OTHER));

    context.runFor(ROUND);
    gossip.receive(OTHER, saying(OTHER, 0, State.ALIVE));
    assertThat(gossip.view().down()).containsExactly(OTHER);
    told.clear();
    context.runFor(ROUND);
    assertThat(told).as("the dead are still told").containsExactly(OTHER);

    gossip.receive(OTHER, saying(OTHER, 1, State.ALIVE));
    assertThat(gossip.view().down()).isEmpty();
  }

  @Test
  void aMemberRefutesWhatIsSaidOfIt() {
    member(2, 1, Detector.SWIM).receive(OTHER, saying(SELF, 4, State.DEAD));

    assertThat(((Ack) context.takeSent().getFirst().message()).news())
        .containsExactly(new Status(SELF, 5, State.ALIVE));
  }

  @Test
  @DisplayName("heartbeats each 1000 ± 100 ms: phi reaches 8 after 1561 ms of silence")
  void phiAccrual() {
    Gossip gossip = member(2, 1, Detector.PHI);
    for (int beat = 1; beat <= 120; beat++) {
      context.runFor(Duration.ofMillis(beat % 2 == 0 ? 900 : 1100));
      gossip.receive(OTHER, new Beats(List.of(new Beat(OTHER, beat))));
    }
    context.runFor(Duration.ofMillis(1561));
    gossip.receive(OTHER, new Beats(List.of(new Beat(OTHER, 120))));
    assertThat(context.facts()).isEmpty();

    context.runFor(Duration.ofMillis(1));

    assertThat(gossip.view().down()).containsExactly(OTHER);
  }

  @Test
  void aMemberThatRestartedCountsOnFromWhatOthersRemember() {
    member(2, 1, Detector.PHI).receive(OTHER, new Beats(List.of(new Beat(SELF, 50))));

    context.runFor(ROUND);

    assertThat(((Beats) context.takeSent().getFirst().message()).beats())
        .contains(new Beat(SELF, 51));
  }
}
