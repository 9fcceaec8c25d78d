package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.documentation.CommandExecutor.Done;
import dev.faultline.documentation.PrintedCommands.Printed;
import org.junit.jupiter.api.Test;

class PrintedCommandsTest {
  private static final Printed REPLAY = new Printed("replay", "./faultline run a.yaml");

  @Test
  void findsCommandsWithAndWithoutALabel() {
    String output =
        """
          seeds         1, 2
          replay        ./faultline run a.yaml
          shrink more   ./faultline shrink 'my file.yaml'
                        ./faultline run b.yaml
        """;

    assertThat(PrintedCommands.in(output))
        .containsExactly(
            REPLAY,
            new Printed("shrink more", "./faultline shrink 'my file.yaml'"),
            new Printed("", "./faultline run b.yaml"));
  }

  @Test
  void splitsWordsAsAShellDoes() {
    assertThat(CommandExecutor.words("run 'it'\\''s here' --set \"a=[1, 2]\" ''"))
        .containsExactly("run", "it's here", "--set", "a=[1, 2]", "");
  }

  @Test
  void aCommandThatIsRefusedFails() {
    assertFails("fuzz", new Done(1, ""), new Done(64, "heartbeat must be below"), "the exit code");
  }

  @Test
  void aFailureThatDoesNotRecurFails() {
    assertFails("fuzz", new Done(1, "VIOLATION"), new Done(0, "PASS"), "the replayed failure");
  }

  @Test
  void aReplayWithAnotherFingerprintFails() {
    assertFails(
        "run",
        new Done(0, "  fingerprint   1a\n"),
        new Done(0, "  fingerprint   2b\n"),
        "the replay");
  }

  private static void assertFails(String command, Done done, Done replayed, String message) {
    assertThatThrownBy(
            () -> PrintedCommands.verify("./faultline " + command + " a", done, REPLAY, replayed))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(message);
  }
}
