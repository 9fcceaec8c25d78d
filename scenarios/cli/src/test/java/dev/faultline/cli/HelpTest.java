package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.CliEnvironment;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The layout of {@code --help}, and the command {@code help}. */
class HelpTest {
  private static final Pattern OPTION_LINE = Pattern.compile("(?m)^ {2,6}(?:-\\w+, )?(--[a-z-]+)");

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  static Stream<CommandSpec> commands() {
    CliEnvironment environment = CliEnvironment.ofProcess("1", new Impatience(0), false);
    return below(new Faultline(environment).command().getCommandSpec());
  }

  private static Stream<CommandSpec> below(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(command -> !command.usageMessage().hidden())
        .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
  }

  private String help(String command) {
    return shell.run((command + " --help").strip().split(" ", -1)).out();
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().replaceFirst("^faultline ", "");
  }

  private static List<String> paragraphs(String help) {
    return Arrays.asList(help.split("\n\n", -1));
  }

  private static String section(String help, String heading) {
    return paragraphs(help).stream()
        .filter(paragraph -> paragraph.startsWith(heading))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> options(String text) {
    return OPTION_LINE.matcher(text).results().map(option -> option.group(1)).toList();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theExamplesFollowOneLineOfUsageAndTheDescription(CommandSpec command) {
    String help = help(name(command));
    String[] beforeAndAfter = help.split("\nExamples?:\n", -1);

    assertThat(beforeAndAfter).hasSize(2);
    assertThat(beforeAndAfter[0].lines().limit(2))
        .satisfiesExactly(
            usage -> assertThat(usage).startsWith("Usage: " + command.qualifiedName() + " "),
            line -> assertThat(line).isEqualTo(command.usageMessage().description()[0]));
    assertThat(beforeAndAfter[0]).doesNotContainPattern("(?m)^ ");
    assertThat(help.lines()).allMatch(line -> line.length() <= 96);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyOptionOfTheCommandItselfIsListedOnce(CommandSpec command) {
    List<String> listed =
        paragraphs(help(name(command))).stream()
            .filter(paragraph -> paragraph.matches("(?s)(Common o|Other o|O)ptions:\n.*"))
            .flatMap(paragraph -> options(paragraph).stream())
            .toList();

    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(
            command.options().stream()
                .filter(option -> !option.hidden() && option.group() == null)
                .map(OptionSpec::longestName)
                .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "run, run [OPTIONS] SCENARIO...",
    "fuzz, fuzz [OPTIONS] SCENARIO...",
    "explore, explore [OPTIONS] [SCENARIO]",
    "check, check --model=MODEL [OPTIONS] HISTORY...",
    "import, import COMMAND [OPTIONS]",
  })
  void theUsageNamesOnlyArgumentsAndRequiredOptions(String command, String usage) {
    assertThat(help(command)).startsWith("Usage: faultline " + usage + "\n");
  }

  @Test
  void commonOptionsComeBeforeTheOthers() {
    String help = help("fuzz");

    assertThat(help).containsSubsequence("Examples:", "Common options:", "Other options:");
    assertThat(options(section(help, "Common options"))).contains("--seeds", "--junit-xml");
    assertThat(options(section(help, "Other options"))).contains("--shard", "--no-canary");
  }

  @Test
  void aFewOptionsStayInOneList() {
    assertThat(options(section(help("bisect"), "Options"))).contains("--good", "--classpath");
  }

  @Test
  void notesStayAfterTheOptions() {
    assertThat(help("trace"))
        .containsSubsequence("Examples:", "Other options:", "\n\nFormats:\n  text ", "Exit codes:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "fuzz"})
  void theOptionsOfMaelstromAreLeftToTheHelpOfTest(String command) {
    String help = help(command);

    assertThat(options(help)).doesNotContain("--bin", "--nemesis");
    assertThat(section(help, "Options of Maelstrom"))
        .hasLineCount(1)
        .endsWith("see 'faultline test --help'.");
  }

  @Test
  void theHelpOfTestBeginsWithTheOptionsOfMaelstrom() {
    assertThat(options(help("test"))).startsWith("--bin").contains("--nemesis", "--seed");
  }

  @Test
  void completionOffersTheOptionsOfMaelstromToRunAndFuzz() {
    String script = shell.run("generate-completion").out();

    for (String command : List.of("run", "fuzz")) {
      String function = script.substring(script.indexOf("function _picocli_faultline_" + command));
      assertThat(function.lines().filter(line -> line.contains("local arg_opts")).findFirst())
          .hasValueSatisfying(line -> assertThat(line).contains("--nemesis"));
    }
  }

  @Test
  void theTopLevelHelpDescribesTheCommonCommandsAndNamesAllOthers() {
    String help = help("");
    String common = section(help, "Common commands");
    String others = section(help, "Other commands");

    assertThat(help).containsSubsequence("Examples:", common, others).doesNotContain("canary");
    assertThat(common).hasLineCount(11).containsPattern("\n  run +Runs a scenario");
    assertThat(others.lines()).hasSizeLessThan(8);
    assertThat(commands().map(HelpTest::name).filter(name -> !name.contains(" ")))
        .allMatch(name ->
            common.contains("\n  " + name + " ") || others.matches("(?s).* " + name + "\\b.*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "run", "import traces"})
  void theCommandHelpPrintsWhatTheOptionDoes(String command) {
    assertThat(shell.run(("help " + command).strip().split(" ", -1)))
        .isEqualTo(new Answer(0, help(command), ""));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "help rum, there is no command 'rum'; did you mean 'run'?",
        "help import trace, there is no command 'trace'; did you mean 'traces'?",
        "help run raft, 'raft' is an unexpected extra argument",
      })
  void helpForAnUnknownCommandIsAnsweredInOneLine(String command, String line) {
    Answer answer = shell.run(command.split(" ", -1));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err()).startsWith("faultline: " + line).hasLineCount(1);
  }
}
