package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.program.ProgramRun;
import java.io.File;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StartSequenceTest {
  private static final String SCRIPT = Script.class.getName();

  /** Runs the commands in its arguments. */
  static final class Script {
    public static void main(String[] commands) throws Exception {
      for (String command : commands) {
        String argument = command.substring(command.indexOf(' ') + 1);
        switch (command.split(" ", -1)[0]) {
          case "say" -> System.out.println(argument);
          case "sleep" -> Thread.sleep(Long.parseLong(argument));
          case "create" -> Files.writeString(Files.createFile(Path.of(argument)), "content");
          case "size" -> System.out.println(argument + " " + new File(argument).length());
          case "listen" -> new ServerSocket(Integer.parseInt(argument)).setSoTimeout(0);
          case "exit" -> System.exit(Integer.parseInt(argument));
          case "stay" -> Thread.sleep(Long.MAX_VALUE);
          default -> throw new IllegalArgumentException(command);
        }
      }
    }
  }

  /** In the overrides, a leading dot stands for {@code system.config.} and @ for the script. */
  private static ProgramRun run(String... overrides) {
    return ProgramRun.once(
        Script.class,
        Stream.concat(Stream.of("duration=20s"), Stream.of(overrides))
            .map(each -> each.replaceFirst("^\\.", "system.config.").replace("@", SCRIPT))
            .toArray(String[]::new));
  }

  private static List<String> log(String... overrides) {
    return run(overrides).withoutViolation().log();
  }

  @Test
  void stepsRunInOrderAndTheirUnsyncedFilesSurviveACrash() {
    assertThat(
            log(
                ".init=[{main: @, args: [create /a, 'say {{host}}', exit 0]}, {main: @, args: [size /a]}]",
                ".args=[size /a, stay]",
                "disk={damage: 100%}",
                "faults=[{at: 1ms, for: 1s, crash: {target: n1}}]"))
        .containsExactly("n1 n1", "n1 /a 7", "n1 /a 7", "n1 /a 7");
  }

  @Test
  void interruptedStepsRunAgainOnAnEmptyDisk() {
    assertThat(
            log(
                ".init=[{main: @, args: [create /a, say first]}, {main: @, args: [sleep 2000]}]",
                ".args=[size /a, stay]",
                "faults=[{at: 1s, for: 1s, kill: {target: n1}}]"))
        .containsExactly("n1 first", "n1 first", "n1 /a 7");
  }

  @Test
  void aWipeRepeatsAllStepsButThoseThatRunOnce() {
    assertThat(
            log(
                "system.nodes=2",
                ".init=[{main: @, args: [sleep 1010, say once], once: true}, {main: @, args: [say each]}]",
                ".args=[stay]",
                "faults=[{at: 5s, for: 1s, wipe: {target: n1}}]"))
        .containsExactly("n1 once", "n1 each", "n2 each", "n1 each");
  }

  @Test
  void aStepThatRunsOnceIsNotLeftToAServerThatDependsOnAnotherWithThatStep() {
    assertThat(
            log(
                "system.nodes=2",
                ".init={main: @, args: [say once], once: true}",
                ".args=[say main, stay]",
                ".dependsOn=db",
                ".roles.db={nodes: [n2]}"))
        .containsExactly("n2 once", "n2 main", "n1 main");
  }

  @Test
  void aWipedServerDoesNotWaitForAStepThatRanOnceBeforeAnUpgradeChangedIt() {
    assertThat(
            log(
                "system.nodes=2",
                ".init={main: @, args: [sleep 10, say old], once: true}",
                ".args=[say main, stay]",
                "system.upgrade={init: {main: @, args: [say new], once: true}}",
                "faults=[{at: 1s, for: 1s, upgrade: {target: n2}}, {at: 3s, for: 1s, wipe: {target: n2}}]"))
        .containsExactly("n1 old", "n1 main", "n2 main", "n2 main", "n2 main");
  }

  @Test
  void aFailedStepIsNamed() {
    ProgramRun failed = run(".init={main: @, args: [say wrong format, exit 3]}");
    assertThat(failed.result().notes().diagnosis()).contains("wrong format");
    Violation exit = failed.violation();
    assertThat(exit.check()).isEqualTo("program/exit");
    assertThat(exit.message())
        .isEqualTo("n1 failed in the init step " + SCRIPT + ", which exited with status 3");
    assertThat(run(".init={main: @, args: [unknown]}").violation().message())
        .contains("init step", "threw java.lang.IllegalArgumentException: unknown");
  }

  @Test
  void aSupervisorRepeatsAStepThatThrewAndDoesNotGoOn() {
    assertThat(
            log(
                ".init={main: @, args: [say step, unknown]}",
                ".args=[say main, stay]",
                ".restartAfter=15s"))
        .filteredOn(line -> line.matches("n1 (step|main)"))
        .containsExactly("n1 step", "n1 step");
  }

  @Test
  void aServerWaitsForEachConditionOfItsDependencies() {
    assertThat(
            log(
                "system.nodes=3",
                ".args=[say app, stay]",
                ".dependsOn=cache",
                ".roles.db={nodes: [n3], main: @, ready: {port: 5432},"
                    + " args: [listen 80, sleep 1000, say db, listen 5432, stay]}",
                ".roles.cache={nodes: [n2], main: @, dependsOn: [db], ready: {log: 'warm$'},"
                    + " args: [say warming, sleep 1000, say warm, stay]}"))
        .containsExactly("n3 db", "n2 warming", "n2 warm", "n1 app");
  }

  @Test
  void aRestartDoesNotWaitForDependencies() {
    assertThat(
            log(
                "system.nodes=2",
                ".args=['say {{host}}', stay]",
                ".dependsOn=[db]",
                ".roles.db={nodes: [n2]}",
                "faults=[{at: 1s, for: 9s, kill: {target: db}}, {at: 2s, for: 1s, kill: {target: n1}}]"))
        .containsExactly("n2 n2", "n1 n1", "n1 n1", "n2 n2");
  }
}
