package dev.faultline.cli;

import static dev.faultline.cli.ExploreCommandTest.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.values.Semantics;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code faultline explore} on the templates of {@code new protocol}, and on edits of them. */
@Tag("system")
class ExploreTemplateTest {
  private static final String HANDLER = "Durable fact = new Durable(version);";
  private static final String FILE = "out/store-counterexample/counterexample.yaml";

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private void create(String... options) {
    assertThat(run(Stream.of("new", "protocol", path("store")), options).code()).isZero();
  }

  private void edit(String before, String after) {
    String file = "store/src/store/Store.java";
    String source = Shell.read(shell.file(file));
    assertThat(source).containsOnlyOnce(before);
    shell.write(file, source.replace(before, after));
  }

  /** The bug that the template's comment suggests. */
  private void replyEarly() {
    edit("result -> log.whenDurable(() -> {", "result -> ((Runnable) () -> {");
    edit("        }));", "        }).run());");
  }

  private Answer explore(String... options) {
    String[] javac = {
      "-sourcepath",
      path("store/src"),
      "-d",
      path("store/classes"),
      path("store/src/store/Store.java")
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac)).isZero();
    return run(
        Stream.of(
            "explore",
            path("store/store.yaml"),
            "--classpath=" + path("store/classes"),
            "--out=" + path("out"),
            "--operations=2",
            "--crashes=1"),
        options);
  }

  private Answer run(Stream<String> words, String... more) {
    return shell.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }

  /** Runs the command in a row of a summary. */
  private Answer runRow(Answer summary, String label, String... more) {
    String row =
        summary.out().lines().filter(line -> line.startsWith("  " + label)).findAny().orElseThrow();
    return run(Stream.of(row.strip().split(" +")).skip(2), more);
  }

  private String path(String name) {
    return shell.file(name).toString();
  }

  @Test
  void theTemplatePassesUnchanged() {
    create();
    Answer answer = explore("--timeouts=1", "--duplicates=1");

    assertThat(answer.out())
        .startsWith("PASS  store ")
        .contains("Write(")
        .containsPattern("held +store/never-goes-back · linearizable");
    assertThat(answer.code()).isZero();
    assertThat(shell.file("out")).doesNotExist();
  }

  @Test
  void theSuggestedBugIsFoundAndThePrintedCommandsShowIt() {
    create();
    replyEarly();
    Answer answer = explore();

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out())
        .contains("store/never-goes-back  at step", "n1 crashes, and loses any unsynced writes");
    assertThat(shell.results("store-counterexample", 1).resolve("report.html")).isNotEmptyFile();
    assertThat(shell.results("store-counterexample", 1).resolveSibling("counterexample.yaml"))
        .content()
        .contains("\nsemantics: " + Semantics.CURRENT.number() + "\n");
    assertThat(runRow(answer, "replay", "--no-files").out())
        .startsWith("VIOLATION")
        .contains("went back from 1 to 0");
    assertThat(runRow(answer, "explain").out()).contains("went back from 1 to 0", "n1 crashes");
    shell = shell.typing("quit");
    assertThat(runRow(answer, "debug").code()).isZero();
  }

  @Test
  void aCounterexampleContainsDataFilesAndRefersToSecrets() {
    create();
    replyEarly();
    edit(
        "int compactEvery) {}",
        "int compactEvery, @About(\"A secret.\") String password,"
            + " @About(\"Measured.\") Optional<dev.faultline.random.Distribution> work) {}");
    edit("Duration.ofMillis(100), 100)", "Duration.ofMillis(100), 100, \"\", Optional.empty())");
    Path data = shell.write("store/work.csv", "3ms\n7ms\n");
    Answer answer =
        explore(
            "--set=system.config.password=hunter22",
            "--set=system.config.work={ empirical: { file: " + data + " } }");

    assertThat(Shell.read(shell.file(FILE)))
        .contains("$FAULTLINE_SECRET_PASSWORD", "[3ms, 7ms]")
        .doesNotContain("hunter22");
    assertThat(answer.out() + answer.err()).doesNotContain("hunter22");
    shell = shell.knowing(Map.of("FAULTLINE_SECRET_PASSWORD", "hunter22"));
    assertThat(runRow(answer, "replay", "--no-files").out()).startsWith("VIOLATION");
  }

  @Test
  void anExceptionInTheStartOfANodeIsAViolationAndItsTextStaysText() {
    create();
    edit(
        "super(context, config.compactEvery());",
        "super(context, 1); throw new IllegalStateException(\"\\u001b[2J %s @|bold x|@\");");
    Answer answer = explore("--no-files");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out()).contains("\\u001b[2J %s @|bold x|@").doesNotContain("\u001b");
  }

  @Test
  void aFileThatCannotBeWrittenGetsNoCommands() {
    create();
    replyEarly();
    shell.write("out", "a file in place of the folder");
    Answer answer = explore();

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.out()).startsWith("VIOLATION").doesNotContain("replay");
    assertThat(answer.err()).contains("cannot write").hasLineCount(1);
  }

  @Test
  void anInvariantThatNeverReturnsIsReported() {
    create();
    edit(
        "Durable::version",
        "fact -> { while (!Thread.currentThread().isInterrupted()) {} return fact.version(); }");
    Answer answer = explore("--hang-after=1s");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.err()).contains("a check never returned, during the search", "Store.java");
  }

  @Test
  void aThreadIsRefused() {
    create();
    edit(HANDLER, HANDLER + " new Thread(() -> {}).start();");

    assertRefused(explore(), "n1 starts a thread");
  }

  @Test
  void aFieldThatCannotBeHashedIsNamed() {
    create();
    edit("private long version;", "private long version; private final Object sink = System.out;");

    assertRefused(explore(), "the field store.Store$Server.sink leads to a ");
  }

  @Test
  void theReplicatedTemplateIsRefusedBecauseOfItsLease() {
    create("--template=replicated");

    assertRefused(explore(), "the safety of store depends on bounded clock drift");
  }
}
