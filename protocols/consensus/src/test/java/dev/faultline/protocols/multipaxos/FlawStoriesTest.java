package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameCandidate;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.replicated.Command;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The shortest stories in which the flaws do harm, each told with the rule and without it. */
class FlawStoriesTest {
  @Nested
  @DisplayName("P07: a slot that nobody but the leader has a value for, and one behind it")
  class Hole {
    /** Slots 1 and 2 are chosen. Nobody gets slot 3 from n1, all get slot 4, and n1 crashes. */
    private MultiPaxosStory play(Optional<String> flaw) {
      MultiPaxosStory story = new MultiPaxosStory(3, flaw);
      story.at(1010, "c1", "a").at(1010, "c2", "b");
      story.at(1100, "c1", "c").at(1102, "c2", "d").begin().runUntil(1100);
      story.lose(Accept.class, "n1", "n2", "n3").await("n2", Accepted.class);
      return story.crash("n1").runUntil(2000);
    }

    @Test
    void aHoleIsFilledWithANoOp() {
      MultiPaxosStory story = play(Optional.empty());
      assertThat(story.facts(story.leader(), Executed.class))
          .contains(new Executed(3, new Command.NoOp()))
          .extracting(Executed::slot)
          .containsExactly(1L, 2L, 3L, 4L, 5L);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAHoleStopsExecution() {
      MultiPaxosStory story = play(Optional.of("P07"));
      assertThat(story.facts(story.leader(), Executed.class))
          .extracting(Executed::slot)
          .containsExactly(1L, 2L);
      assertThat(story.violated()).containsExactly("multi-paxos/holes-are-filled");
    }
  }

  /**
   * The counter-example to Paxos Made Live, where a replica that lost its disk votes again once it
   * has seen a whole instance of Paxos (Michael and others 2017, section 6).
   */
  @Nested
  @DisplayName("P08: a server that lost its disk, and with it a promise")
  class LostPromise {
    /**
     * n2 promises n5 that it accepts nothing from n1 any more, and loses its disk. It sees how n1,
     * n3 and n4 choose slot 1. Then n4 is cut off from them, and n1 needs n2 for slot 2. n5 has
     * n2's promise, gets n4's, and needs n2 for slot 2 as well.
     */
    private MultiPaxosStory play(Optional<String> flaw) {
      MultiPaxosStory story = new MultiPaxosStory(5, flaw);
      story.at(1010, "c1", "a").at(1030, "c1", "b").at(1200, "c2", "c").begin();
      story.handOver("n5").await("n5", BecameCandidate.class);
      story.cut(2_000, "n1 n3 c1", "n5 c2").delay(60, Prepare.class, "n5", "n4");
      story.await("n2", Promised.class).wipe("n2").await("n1", Chosen.class).runUntil(1030);
      story.cut(10, "n1 n2 n3 c1", "n4 n5 c2").runUntil(1040);
      return story.cut(2_000, "n1 n3 c1", "n2 n4 n5 c2").runUntil(3000);
    }

    @Test
    void aWipedServerHelpsNoRivalToChoose() {
      MultiPaxosStory story = play(Optional.empty());
      assertThat(chosen(story, "n1")).containsExactly("put c1 = a");
      assertThat(chosen(story, "n5")).isEmpty();
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAWipedServerBreaksAgreement() {
      MultiPaxosStory story = play(Optional.of("P08"));
      assertThat(chosen(story, "n1")).containsExactly("put c1 = a", "put c1 = b");
      assertThat(chosen(story, "n5")).containsExactly("put c1 = a", "put c2 = c");
      assertThat(story.violated()).contains("multi-paxos/agreement");
    }

    /** What a leader knows as chosen, slot by slot. */
    private static List<String> chosen(MultiPaxosStory story, String leader) {
      return story.facts(leader, Chosen.class).stream()
          .map(chosen -> chosen.value().describe())
          .toList();
    }
  }
}
