package dev.faultline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.TerminalStyle;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What reaches the terminal of names and files that users wrote. */
@Tag("system")
class TerminalOutputTest {
  @TempDir private Path folder;

  private static String printed(String text, boolean colours) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintWriter writer = CliEnvironment.writer(bytes, UTF_8, colours)) {
      writer.print(text);
    }
    return bytes.toString(UTF_8);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void controlCharactersAreEscaped(boolean colours) {
    String name = "a\u001b[2J\u0007\rb\u009b" + (char) 0x202e + "é\tc\r\n";
    String shown = "a\\u001b[2J\\u0007\\u000db\\u009b\\u202eé\tc\r\n";

    assertThat(printed(name, colours)).isEqualTo(shown);
    assertThat(new TerminalStyle(colours, true).legible(name)).isEqualTo(shown);
  }

  @Test
  void theColoursOfTheProgramPassWhereTheyAreOn() {
    TerminalStyle ink = new TerminalStyle(true, true);
    String text =
        ink.good("a") + ink.bad("b") + ink.doubtful("c") + ink.strong("d") + ink.faint("e");

    assertThat(printed(text, true)).isEqualTo(text);
    assertThat(printed(text, false)).doesNotContain("\u001b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --no-files",
        "validate",
        "show --effective",
        "sweep --seeds=1 --vary=workload.work=1ms,2ms --out=OUT",
        "compare --with=system.config.policy=p2c --out=OUT",
        "fuzz --seeds=1 --out=OUT"
      })
  void aCommandSaysOnceHowItReadAFile(String command) {
    Shell shell = Shell.in(folder);
    shell.write("data.csv", "id,time\u001b]0;x (ms)\n1,5\n2,900\n");
    Path scenario =
        shell.write(
            "s.yaml",
            """
            duration: 1s
            system: { protocol: balancer }
            workload: { arrivals: { file: data.csv } }
            """);
    String[] words = (command + " SCENARIO").split(" ");
    Arrays.setAll(words, i -> words[i].replace("OUT", folder.resolve("out").toString()));
    words[words.length - 1] = scenario.toString();

    Shell.Answer answer = shell.run(words);

    assertThat((answer.err() + answer.out()).replaceAll("\\s+", " "))
        .doesNotContain("\u001b")
        .containsOnlyOnce(
            "workload.arrivals: 2 arrivals from data.csv: column 'time\\u001b]0;x (ms)' in ms");
  }
}
