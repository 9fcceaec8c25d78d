package dev.faultline.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.consensus.ConsensusFact.Decided;
import dev.faultline.protocols.consensus.ConsensusFact.GroupAccepted;
import dev.faultline.protocols.consensus.ConsensusFact.GroupPromised;
import dev.faultline.protocols.consensus.ConsensusFact.TookOver;
import dev.faultline.protocols.consensus.ConsensusMessage.GroupVote;
import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What happens to one value that n1 is asked to propose. It asks the groups 1 ms after the client
 * asked it, leaders have their members' votes after 4.5 ms and again after 9 ms, and 10 ms after
 * the client asked it is decided.
 */
class ConsensusTest {
  private static final Quorum THREE_GROUPS =
      new Quorum.Groups(
          List.of(members("n1", "n2", "n3"), members("n4", "n5", "n6"), members("n7", "n8", "n9")));

  private final ConsensusStory story = new ConsensusStory(THREE_GROUPS, 9);

  @Test
  @DisplayName("leaders gather votes, enough groups decide, and everybody learns it once")
  void decides() {
    story.until(20);

    assertThat(story.reporters(GroupPromised.class)).containsExactlyInAnyOrder("n1", "n4", "n7");
    assertThat(story.reporters(GroupAccepted.class)).containsExactlyInAnyOrder("n1", "n4", "n7");
    assertThat(story.facts(GroupAccepted.class)).allMatch(fact -> fact.voters().size() == 2);
    assertThat(story.reporters(Decided.class)).containsExactly("n1");
    assertThat(story.reporters(Learned.class))
        .containsExactlyInAnyOrder("n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9");
    assertThat(story.reporters(TookOver.class)).isEmpty();
  }

  static Stream<Arguments> shapes() {
    return Stream.of(
        Arguments.of(THREE_GROUPS, 3, 3),
        Arguments.of(new Quorum.Majority(), 1, 5),
        Arguments.of(new Quorum.Unanimous(), 1, 4),
        Arguments.of(new Quorum.Groups(List.of(members("n1", "n2"), members("n3", "n4"))), 2, 2));
  }

  @ParameterizedTest(name = "{1} groups of {2}")
  @MethodSource("shapes")
  @DisplayName("g groups of m: 5gm + g messages; 4l + W a phase, 2l + W where n1 leads all")
  void costs(Quorum quorum, int groups, int members) {
    ConsensusStory calm = new ConsensusStory(quorum, groups * members).until(1000);

    long g = groups;
    long others = g * (members - 1);
    assertThat(calm.sent())
        .isEqualTo(
            Map.of(
                "AskGroup",
                2 * g,
                "CallVote",
                2 * others,
                "Vote",
                2 * others,
                "GroupVote",
                2 * g,
                "TellGroup",
                g,
                "Tell",
                others,
                "GroupTold",
                g,
                "WithClient",
                2L));
    assertThat(calm.times(Decided.class).getFirst() - calm.times(Proposed.class).getFirst())
        .isEqualTo((groups == 1 ? 4 : 8) * 1_000_000 + 2 * 500_000);
  }

  @Nested
  @DisplayName("a leader crashes")
  class Takeover {
    @Test
    @DisplayName("while members vote on the ballot: the next one calls for the same votes")
    void whilePromising() {
      story.until(3.2).crash("n4", "n7").until(50);

      assertThat(story.facts(TookOver.class))
          .containsExactlyInAnyOrder(
              new TookOver(2, NodeId.of("n4")), new TookOver(3, NodeId.of("n7")));
      assertThat(story.reporters(TookOver.class)).containsExactlyInAnyOrder("n5", "n8");
      assertThat(story.facts(GroupPromised.class))
          .allMatch(fact -> fact.ballot().round() == 1)
          .hasSize(3);
      decidedOnceAndLearnedBy("n1", "n2", "n3", "n5", "n6", "n8", "n9");
    }

    @Test
    @DisplayName("while members vote on the value: their votes are on their disks")
    void whileAccepting() {
      story.until(7.7).crash("n4", "n7").until(50);

      assertThat(story.reporters(TookOver.class)).containsExactlyInAnyOrder("n5", "n8");
      assertThat(story.reporters(GroupAccepted.class)).containsExactlyInAnyOrder("n1", "n5", "n8");
      decidedOnceAndLearnedBy("n1", "n2", "n3", "n5", "n6", "n8", "n9");
    }

    @Test
    @DisplayName("before it has passed on the decision: the next one does")
    void whileLearning() {
      story.until(10.5).crash("n4").until(50);

      assertThat(story.reporters(TookOver.class)).containsExactly("n5");
      decidedOnceAndLearnedBy("n1", "n2", "n3", "n5", "n6", "n7", "n8", "n9");
    }

    @Test
    @DisplayName("or only seems to: a group with two leaders votes twice for the same")
    void onlyLate() {
      story.until(0).crash("n7", "n8", "n9").delay(50, GroupVote.class, "n4", "n1").until(100);

      assertThat(story.reporters(TookOver.class)).startsWith("n5");
      assertThat(story.reporters(GroupPromised.class)).contains("n1", "n4", "n5");
      decidedOnceAndLearnedBy("n1", "n2", "n3", "n4", "n5", "n6");
    }
  }

  @Test
  @DisplayName("a group and one server of each other group are down: the rest decides")
  void aGroupIsLost() {
    story.crash("n2", "n4", "n7", "n8", "n9").until(50);

    decidedOnceAndLearnedBy("n1", "n3", "n5", "n6");
  }

  @Test
  @DisplayName("two groups without their majority decide nothing, until one is back")
  void blocks() {
    story.crash("n5", "n6", "n8", "n9").until(5000);
    assertThat(story.reporters(Decided.class)).isEmpty();

    story.restart("n6").until(6000);
    assertThat(story.reporters(Decided.class)).hasSize(1);
  }

  @Test
  @DisplayName("ballots that nobody answers follow each other less and less often")
  void patienceDoubles() {
    story.crash("n5", "n6", "n8", "n9").until(2550);

    List<Long> begun = story.times(BallotStarted.class);
    assertThat(begun.stream().map(time -> (time - begun.getFirst()) / 1_000_000))
        .containsExactly(0L, 100L, 300L, 700L, 1500L, 2300L);
  }

  @Test
  @DisplayName("no ballots are held for a client that has gone")
  void rests() {
    story.crash("n5", "n6", "n8", "n9").until(5_000).loseClient().until(20_000);

    List<Long> begun = story.times(BallotStarted.class);
    assertThat((begun.getLast() - begun.getFirst()) / 1_000_000).isBetween(4_000L, 6_000L);
  }

  @Test
  @DisplayName("where all have to vote, one that is down stops everything")
  void unanimous() {
    ConsensusStory all = new ConsensusStory(new Quorum.Unanimous(), 5);
    all.crash("n5").until(5000);
    assertThat(all.reporters(Decided.class)).isEmpty();

    all.restart("n5").until(6000);
    assertThat(all.reporters(Decided.class)).hasSize(1);
  }

  private void decidedOnceAndLearnedBy(String... servers) {
    assertThat(story.reporters(Decided.class)).containsExactly("n1");
    assertThat(story.reporters(Learned.class)).containsExactlyInAnyOrder(servers);
    assertThat(story.violated()).isEmpty();
  }

  private static List<NodeId> members(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }
}
