package dev.faultline.runtimes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A program that cannot start gets one line, and one that misbehaves a finding with its seed. */
@Tag("system")
class BadNodesTest {
  private static final String SHELL = "#!/bin/sh\n";

  @TempDir private Path folder;

  @AfterEach
  void noNodeIsLeft() {
    assertThat(
            ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
        .noneMatch(line -> line.contains(folder.toString()));
  }

  @Test
  void refusesAMissingFile() {
    assertRefused(folder.resolve("absent"), "there is no file");
  }

  @Test
  void refusesAFolder() {
    assertRefused(folder, "is a folder");
  }

  @Test
  void refusesAFileThatIsNotExecutable() throws IOException {
    assertRefused(Files.writeString(folder.resolve("node"), SHELL), "chmod +x");
  }

  @ParameterizedTest
  @MethodSource
  void refusesAScriptThatCannotStart(String script, String cause) throws IOException {
    assertRefused(executable(script), cause);
  }

  static Stream<Arguments> refusesAScriptThatCannotStart() {
    return Stream.of(
        argumentSet("missing interpreter", "#!/no/such/interpreter\n", "/no/such/interpreter"),
        argumentSet("missing interpreter of env", "#!/usr/bin/env no-such-one\n", "no-such-one"),
        argumentSet("CRLF", "#!/bin/sh\r\nread line\r\n", "Windows line endings"),
        argumentSet("CRLF with env", "#!/usr/bin/env sh\r\nread line\r\n", "Windows line endings"),
        argumentSet("no shebang", "print('hello')\n", "#!"),
        argumentSet("empty", "", "#!"));
  }

  @ParameterizedTest
  @MethodSource
  void reportsANodeThatMisbehaves(String script, String check, String cause) throws IOException {
    assertFinding(test(executable(SHELL + script + "\n")), check, cause);
  }

  static Stream<Arguments> reportsANodeThatMisbehaves() {
    return Stream.of(
        argumentSet("exits", "exit 0", "exit", "exited with status 0"),
        argumentSet("says why it exits", "printf 'no config' >&2; exit 3", "exit", "no config"),
        argumentSet("is killed", "kill -SEGV $$", "exit", "SIGSEGV"),
        argumentSet(
            "leaves a child behind",
            "(while :; do sleep 1000; done) & sleep 1; exit 3",
            "exit",
            "exited with status 3"),
        argumentSet("only reads", "while read line; do :; done", "init", "did not answer init"),
        argumentSet("only sleeps", "sleep 1000", "init", "did not answer init"),
        argumentSet("logs to stdout", "echo Starting up; sleep 1000", "output", "Starting up"),
        argumentSet("prints bytes", "printf '\\377\\000\\n'; sleep 1000", "output", "not JSON"),
        argumentSet("floods stdout with text", "yes", "output", "not JSON"));
  }

  @ParameterizedTest
  @MethodSource
  void aFloodIsUndecided(String script, String cause) throws IOException {
    assertEnds(test(executable(SHELL + script + "\n")), 2, "UNDECIDED", cause);
  }

  static Stream<Arguments> aFloodIsUndecided() {
    return Stream.of(
        argumentSet(
            "floods stdout with messages",
            "yes '{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{}}'",
            "more than 100,000 lines"),
        argumentSet("floods stderr", "yes >&2", "more than 100,000 lines"),
        argumentSet("never ends a line", "cat /dev/zero", "a line of more than 16 MiB"));
  }

  @Test
  void reportsASocket() throws IOException {
    Path python = Toolchains.interpreter("python3", "python3");
    Path node = executable("#!" + python + "\nimport socket\nsocket.socket().listen()\ninput()\n");

    assertFinding(test(node), "unsupported", "called listen on a socket");
  }

  private Path executable(String text) throws IOException {
    Path node = Files.writeString(folder.resolve("node"), text);
    assertThat(node.toFile().setExecutable(true)).isTrue();
    return node;
  }

  private static Done test(Path node) {
    return InProcess.run(
        "test", "-w", "echo", "--bin", node.toString(), "--node-count=1", "--seed=7", "--no-files");
  }

  private static void assertRefused(Path node, String cause) {
    Done done = test(node);
    assertThat(done.output()).hasLineCount(1).contains(node.getFileName().toString(), cause);
    assertThat(done.exit()).isEqualTo(64);
  }

  private static void assertFinding(Done done, String check, String cause) {
    assertEnds(done, 1, "maelstrom/" + check, cause);
  }

  private static void assertEnds(Done done, int exit, String verdict, String cause) {
    // Messages are wrapped, so a phrase may span two lines.
    assertThat(done.output().replaceAll("\\s+", " "))
        .contains(verdict, cause, "seed 7")
        .doesNotContain("Exception", "\0");
    assertThat(done.output().lines()).hasSizeLessThan(100);
    assertThat(done.exit()).isEqualTo(exit);
  }
}
