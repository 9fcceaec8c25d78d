package dev.faultline.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Commands;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.CommandListener;
import dev.faultline.cli.support.InterruptHandler;
import dev.faultline.cli.terminal.Ink;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces System.out and System.err")
class JitWarmUpTest implements InterruptHandler {
  @TempDir private Path folder;
  private final StringWriter printed = new StringWriter();
  private final List<Path> outputs = new ArrayList<>();
  private CliEnvironment environment;

  @BeforeEach
  void enable() {
    System.setProperty(JitWarmUp.PROPERTY, "true");
    PrintWriter terminal = new PrintWriter(printed);
    environment =
        new CliEnvironment(
            InputStream.nullInputStream(),
            terminal,
            terminal,
            Ink.PLAIN,
            false,
            Optional.empty(),
            folder,
            "faultline",
            "9.9",
            Map.of(),
            this,
            CommandListener.NONE);
  }

  @AfterEach
  void disable() {
    System.clearProperty(JitWarmUp.PROPERTY);
  }

  @Override
  public void listen() {}

  @Override
  public boolean happened() {
    return false;
  }

  private int note(CliEnvironment nested) {
    outputs.add(nested.listener().temporaryOutput().orElseThrow());
    return 0;
  }

  @Test
  void aChangeEndsTheRunsAndTheRestFollowLater() {
    JitWarmUp warmUp = new JitWarmUp(environment, this::note, true);
    warmUp.runUntil(() -> outputs.size() >= 3);
    assertThat(outputs).hasSize(3);

    warmUp.runUntil(() -> false);
    warmUp.runUntil(() -> false);
    assertThat(outputs).hasSize(JitWarmUp.RUNS);
  }

  @Test
  void aRunPrintsNothingAndWritesOnlyToAFolderThatIsThenDeleted() throws IOException {
    Path scenario =
        Files.writeString(folder.resolve("a.yaml"), "duration: 1s\nsystem: { protocol: raft }\n");
    PrintStream out = System.out;
    List<Object> seen = new ArrayList<>();
    new JitWarmUp(
            environment,
            nested -> {
              Commands.run(
                  nested, "run", scenario.toString(), "--watch", "--out=" + folder.resolve("out"));
              note(nested);
              seen.add(Files.exists(outputs.getLast().resolve("a/seed-1/report.html")));
              seen.add(System.out != out);
              return 0;
            },
            true)
        .runUntil(() -> !outputs.isEmpty());

    assertThat(seen).containsExactly(true, true);
    assertThat(printed.toString()).isEmpty();
    assertThat(System.out).isSameAs(out);
    assertThat(outputs.getFirst()).doesNotExist();
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
