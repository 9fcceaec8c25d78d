package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Checks that {@code docs/reference/commands.md} and {@code maelstrom-options.md} are current.
 * {@code -Dfaultline.docs.update=true} rewrites them.
 */
class CommandsPageTest {
  private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+");
  private static final Pattern LISTED_OPTION =
      Pattern.compile("(?m)^ {2,6}(?:-\\w+, )?(--[a-z-]+)");

  @Test
  void thePagesAreUpToDate() throws IOException {
    GeneratedPages.assertContent(
        Page.ROOT.resolve("docs/reference/commands.md"), CommandsPage.text());
    GeneratedPages.assertContent(
        Page.ROOT.resolve("docs/reference/maelstrom-options.md"), CommandsPage.maelstromOptions());
  }

  @Test
  void eachSectionNamesEveryOptionInTheHelpOfItsCommand() {
    String page = CommandsPage.text();
    assertThat(CommandsPage.commands()).map(CommandsPage::name).contains("run", "import traces");
    for (CommandSpec command : CommandsPage.commands()) {
      String name = CommandsPage.name(command);
      String section = page.split("\n## " + name + "\n", 2)[1].split("\n## ", 2)[0];
      if (section.contains("(maelstrom-options.md)")) {
        section += CommandsPage.maelstromOptions();
      }
      String help = InProcess.run((name + " --help").split(" ")).output();
      List<String> listed = LISTED_OPTION.matcher(help).results().map(row -> row.group(1)).toList();
      assertThat(options(section + " --help --version")).as(name).containsAll(listed);
    }
  }

  private static List<String> options(String text) {
    return OPTION.matcher(text).results().map(MatchResult::group).toList();
  }
}
