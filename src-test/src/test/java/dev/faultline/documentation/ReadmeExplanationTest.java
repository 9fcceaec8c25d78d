package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import org.junit.jupiter.api.Test;

class ReadmeExplanationTest {
  @Test
  void theExplanationInTheReadmesPictureShowsTheForgottenVote() {
    assertThat(InProcess.run("explain", "raft/flaw-r04-forgotten-vote").output())
        .containsSubsequence("voted for n2", "n1 crashes", "voted for nobody", "n1 voted for n3")
        .containsOnlyOnce("crashes");
  }
}
