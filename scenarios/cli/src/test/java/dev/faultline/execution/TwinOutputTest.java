package dev.faultline.execution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.SecretVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a second JVM prints is compared with the first one's text, so nothing may alter it. */
@Tag("system")
class TwinOutputTest {
  @Test
  void controlCharactersAreNotEscaped(@TempDir Path folder) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            duration: 1s
            system: { protocol: raft }
            operations: [{ at: 500ms, client: c1, put: { key: "k\\x9b", value: "v\\e" } }]
            """);

    try (DeterminismCheckJvm twin =
        DeterminismCheckJvm.start(
            List.of("twin", scenario.toString(), Verification.STEPS), SecretVariables.NONE)) {
      assertThat(new String(twin.output().readAllBytes(), UTF_8)).contains("k\u009b", "v\u001b");
    }
  }

  @Test
  void isInUtf8WhateverTheLocale(@TempDir Path folder) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            duration: 1s
            system: { protocol: raft }
            operations: [{ at: 500ms, client: c1, put: { key: k, value: Zürich } }]
            """);
    Process twin =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dstdout.encoding=US-ASCII",
                "-cp",
                System.getProperty("java.class.path"),
                DeterminismCheckJvm.MAIN,
                "twin",
                scenario.toString(),
                Verification.STEPS)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();

    assertThat(new String(twin.getInputStream().readAllBytes(), UTF_8)).contains("Zürich");
  }
}
