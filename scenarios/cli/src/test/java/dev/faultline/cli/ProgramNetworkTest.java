package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ProgramNetworkTest {
  private static final String DUPLICATES =
      "{each: {message: Datagram, when: sent, chance: 100%}, for: 1s, network: {duplicate: 100%}}";

  private final Shell shell;

  ProgramNetworkTest(@TempDir Path folder) {
    shell = Shell.in(folder);
  }

  private String scenario(String transport, String faults) {
    String text =
        "{name: orders, duration: 3s, faults: [%s], system: {protocol: program, nodes: 2,"
            + " config: {main: %sOrders, args: [%s], classpath: ['%s']}}}";
    return shell
        .write(
            "orders.yaml",
            text.formatted(faults, ProgramShell.PACKAGE, transport, ProgramShell.CLASSES))
        .toString();
  }

  private String output(int code, String... command) {
    Answer answer = shell.run(command);
    assertThat(answer.code()).as("%s", answer).isEqualTo(code);
    return (answer.out() + answer.err()).replaceAll("\\s+", " ");
  }

  private static String fingerprint(String summary) {
    return Pattern.compile("fingerprint \\w+")
        .matcher(summary)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  @Test
  void aRuleOfResetsIsShrunkToOneAndExplained() {
    String minimal = shell.file("minimal.yaml").toString();
    String rule = "{every: 300ms, from: 1s, for: 300ms, reset: {to: n2, port: 7000}}";
    output(0, "shrink", scenario("tcp", rule), "--shrink-runs=10", "--out", minimal);

    assertThat(Shell.read(Path.of(minimal)))
        .containsOnlyOnce("reset: { to: n2, port: 7000 }")
        .doesNotContain("every");
    assertThat(output(0, "explain", minimal))
        .contains("n2 responds to a request of n1, but a fault resets their connection");
  }

  @Test
  void aDuplicatedDatagramIsExplained() {
    assertThat(output(0, "explain", scenario("udp", DUPLICATES)))
        .contains(
            "network all → all (100% of the datagrams duplicated)",
            "n2 receives \"b\" in a datagram for 10.0.0.2:7000 from n1")
        .doesNotContain("has no effect");
  }

  @Test
  void aRuleThatDatagramsTriggerChangesNothingWithoutThem() {
    assertThat(output(2, "run", scenario("tcp", DUPLICATES), "--no-files"))
        .contains(fingerprint(output(0, "run", scenario("tcp", ""), "--no-files")));
  }
}
