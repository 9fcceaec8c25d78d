package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a leader with ten entries knows of a follower, with a window of three batches. */
class ProgressTest {
  private final Progress follower = new Progress(Member.initial(NodeId.of("n2")), 10, 0, 3);

  @Test
  @DisplayName("one batch is under way until the logs are known to agree")
  void probes() {
    follower.sent(11);
    assertThat(follower.isPaused()).isTrue();

    follower.matched(11);

    assertThat(follower.hasInFlight()).isFalse();
    follower.sent(12);
    follower.sent(13);
    assertThat(follower.isPaused()).isFalse();
    follower.sent(15);
    assertThat(follower.isPaused()).isTrue();
    assertThat(follower.nextIndex()).isEqualTo(12);
    assertThat(follower.nextUnsent()).isEqualTo(16);
  }

  @Test
  @DisplayName("an answer makes room for the batches that it covers")
  void window() {
    follower.matched(10);
    follower.sent(11);
    follower.sent(13);
    follower.sent(14);

    follower.matched(12);
    assertThat(follower.isPaused()).isFalse();
    assertThat(follower.nextUnsent()).isEqualTo(15);

    follower.matched(14);
    assertThat(follower.hasInFlight()).isFalse();
    assertThat(follower.nextIndex()).isEqualTo(15);
  }

  @Test
  @DisplayName("a refusal goes back to probing, unless it is older than what is known")
  void refusal() {
    follower.matched(8);
    follower.sent(13);

    assertThat(follower.retryFrom(20)).isFalse();
    assertThat(follower.retryFrom(5)).isTrue();

    assertThat(follower.nextIndex()).isEqualTo(9);
    assertThat(follower.hasInFlight()).isFalse();
    follower.sent(9);
    assertThat(follower.isPaused()).isTrue();
  }

  @Test
  @DisplayName("a snapshot is under way until the follower has all of it")
  void snapshot() {
    follower.startSnapshot(new Snapshot(7, 2, Configuration.NONE, 0, List.of()));
    assertThat(follower.isPaused()).isTrue();
    assertThat(follower.resumeSnapshot(6, 3)).isFalse();
    assertThat(follower.resumeSnapshot(7, 0)).isFalse();
    assertThat(follower.resumeSnapshot(7, 3)).isTrue();
    assertThat(follower.offset()).isEqualTo(3);

    follower.matched(6);
    assertThat(follower.snapshot()).isNotNull();
    follower.matched(7);

    assertThat(follower.snapshot()).isNull();
    assertThat(follower.isPaused()).isFalse();
  }

  @Test
  void aNegativeMatchIndexIsRefused() {
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.matched(-1))
        .withMessageContaining("match index must be at least 0");
  }

  @Test
  void theNextIndexMustExceedTheMatchIndex() {
    assertThatIllegalStateException()
        .isThrownBy(() -> new Progress(follower.member(), -1, 0, 3))
        .withMessageContaining("below the next index");
  }

  @Test
  void aSecondBatchIsRefusedWhileProbing() {
    follower.sent(11);
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.sent(12))
        .withMessageContaining("at most 1 batches");
  }

  @Test
  void aBatchBeyondThePipelineIsRefused() {
    follower.matched(10);
    follower.sent(11);
    follower.sent(12);
    follower.sent(13);
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.sent(14))
        .withMessageContaining("at most 3 batches");
  }

  @Test
  void aBatchIsRefusedDuringASnapshot() {
    follower.startSnapshot(new Snapshot(7, 2, Configuration.NONE, 0, List.of()));
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.sent(11))
        .withMessageContaining("at most 0 batches");
  }

  @Test
  void aBatchMustFollowThoseInFlight() {
    follower.matched(10);
    follower.sent(12);
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.sent(12))
        .withMessageContaining("must follow those already sent");
  }
}
