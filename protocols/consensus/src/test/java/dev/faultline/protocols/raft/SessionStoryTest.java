package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftMessage.Answer;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvResult;
import dev.faultline.service.KvResult.Found;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Sessions that expire: section 6.3 of the dissertation. */
class SessionStoryTest {
  /** Forgets which sessions have expired, so that their commands look like those of new ones. */
  private static final RaftRules FORGETFUL =
      new RaftRules() {
        @Override
        protected SessionRules sessions() {
          return new SessionRules() {
            @Override
            protected boolean isExpired(boolean kept) {
              return false;
            }
          };
        }
      };

  /** The answer to c1's second command is lost, and before it asks again, c2 takes its session. */
  private static RaftStory lostAnswer(RaftStory story, int sessions) {
    story
        .clients(2)
        .electionOrder("n1")
        .config(config -> config.withSessions(sessions))
        .at(300, "c1", new Append("k", "a"))
        .at(500, "c1", new Append("k", "b"))
        .at(550, "c2", new Append("k", "c"))
        .at(2_000, "c1", new Append("k", "d"))
        .at(3_000, "c2", new Get("k"))
        .begin()
        .runUntil(400);
    Effect lost =
        new Effect.MessageFault(
            new Effect.Fate.Drop(),
            LinkEnd.of(List.of(NodeId.of("n1"))),
            LinkEnd.of(List.of(NodeId.of("c1"))),
            Optional.of(Answer.class.getSimpleName()),
            1);
    return story.apply(200, lost).runUntil(4_000);
  }

  private static KvResult found(String value) {
    return new Found(Optional.of(value));
  }

  @Test
  @DisplayName("a command that is sent again is answered while its session is kept")
  void kept() {
    RaftStory story = lostAnswer(RaftStory.of(3), 2);

    assertThat(story.results()).hasSize(5).contains(found("abcd"));
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a command that is sent again after its session expired has no second effect")
  void expired() {
    RaftStory story = lostAnswer(RaftStory.of(3), 1);

    assertThat(story.history().get(1).outcome()).isEqualTo(new Outcome.Unknown<>());
    assertThat(story.results()).hasSize(4).contains(found("abcd"));
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("it has one where expired sessions pass for new ones")
  void forgotten() {
    assertThat(lostAnswer(RaftStory.of(3).rules(FORGETFUL), 1).results()).contains(found("abcbd"));
  }

  /** Six clients have a command each, all at once, and only one of them may have a session. */
  private static RaftStory crowd(RaftStory story) {
    story.clients(6).electionOrder("n1").config(config -> config.withSessions(1));
    for (int round = 0; round < 5; round++) {
      for (int client = 1; client <= 6; client++) {
        story.at(300 + 2_000 * round, "c" + client, new Append("k", "x"));
      }
    }
    return story.begin();
  }

  @Test
  @DisplayName("clients that take each other's sessions away perform their commands in turn")
  void turns() {
    RaftStory story = crowd(RaftStory.of(3)).runUntil(12_000);

    assertThat(story.history())
        .hasSize(30)
        .filteredOn(operation -> operation.outcome() instanceof Outcome.Ok)
        .hasSizeGreaterThanOrEqualTo(15)
        .extracting(Operation::client)
        .containsAll(Stream.of("c1", "c2", "c3", "c4", "c5", "c6").map(NodeId::of).toList());
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName(
      "when all sessions are taken, one is opened after the other, a client's patience apart")
  void paced() {
    RaftStory story = crowd(RaftStory.of(3)).runUntil(1_500);

    List<Applied> openings =
        story.facts("n1", Applied.class).stream()
            .filter(applied -> applied.command() instanceof OpenSession)
            .toList();
    assertThat(openings).hasSizeBetween(5, 7);
  }

  @Test
  @DisplayName("a server that comes back, or gets a snapshot, knows which sessions have expired")
  void snapshot() {
    RaftStory story =
        RaftStory.of(3)
            .clients(2)
            .electionOrder("n1", "n2")
            .config(config -> config.withSnapshots(2, 1).withSessions(1))
            .at(300, "c1", new Append("k", "a"))
            .at(350, "c2", new Append("k", "b"))
            .at(1_500, "c1", new Append("k", "c"))
            .begin()
            .runUntil(500);
    story.crash("n1").runFor(50).restart("n1").runUntil(4_000);

    assertThat(story.facts("n1", RaftFact.SnapshotLoaded.class)).isNotEmpty();
    assertThat(story.history().get(2).outcome()).isEqualTo(new Outcome.Unknown<>());
    assertThat(story.violated()).isEmpty();
  }
}
