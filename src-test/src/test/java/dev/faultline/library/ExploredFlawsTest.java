package dev.faultline.library;

import static dev.faultline.library.LibraryTest.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.Explorer;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the searches in the tables of {@code explore-results.md} and {@code explored-flaws.md}. With
 * {@code -Dfaultline.docs.update=true} it rewrites their states and steps, but never their
 * outcomes.
 */
class ExploredFlawsTest {
  private static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));
  private static final Path PAGE = ROOT.resolve("docs/reference/explore-results.md");
  private static final Path FLAWS = ROOT.resolve("src-test/explored-flaws.md");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** A search of more states is left to the nightly tests. */
  private static final long MAX_QUICK_STATES = 5000;

  /** A row of a table, as the texts of its cells by the headings of their columns. */
  private record Row(Path file, List<String> headings, List<String> cells) {
    String cell(String heading) {
      return cells.get(headings.indexOf(heading));
    }

    List<String> codes(String heading) {
      return CODE.matcher(cell(heading)).results().map(code -> code.group(1)).toList();
    }

    Row with(String heading, long count) {
      List<String> changed = new ArrayList<>(cells);
      changed.set(headings.indexOf(heading), NumberFormats.count(count));
      return new Row(file, headings, changed);
    }

    boolean isQuick() {
      return Long.parseLong(cell("states").replaceAll("\\D", "")) <= MAX_QUICK_STATES;
    }

    @Override
    public String toString() {
      return "| " + String.join(" | ", cells) + " |";
    }
  }

  /** Returns the rows of the table that has this column. */
  private static synchronized Stream<Row> table(Path file, String heading) throws IOException {
    List<List<String>> lines =
        Files.readAllLines(file).stream()
            .map(line -> Stream.of(line.split("\\|")).skip(1).map(String::strip).toList())
            .dropWhile(cells -> !cells.contains(heading))
            .takeWhile(cells -> !cells.isEmpty())
            .toList();
    return lines.stream().skip(2).map(cells -> new Row(file, lines.getFirst(), cells));
  }

  static Stream<Row> quickFlaws() throws IOException {
    return table(FLAWS, "violation").filter(Row::isQuick);
  }

  static Stream<Row> slowFlaws() throws IOException {
    return table(FLAWS, "violation").filter(row -> !row.isQuick());
  }

  /** The others are the library's scenarios as they are, or take too long to exhaust. */
  static Stream<Row> passingWithoutFlaw() throws IOException {
    return table(FLAWS, "violation")
        .filter(row -> row.cell("without it").equals("passes") && !row.cell("`--set`").isEmpty());
  }

  static Stream<Row> scenarios() throws IOException {
    return table(PAGE, "outcome");
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("quickFlaws")
  void findsTheFlaw(Row row) throws IOException {
    Exploration search = explore(row, "system.flaw=" + row.codes("flaw").getFirst());

    assertThat(search.verdict()).as("%s", search.doubts()).isEqualTo(Verdict.VIOLATION);
    Counterexample found = search.counterexample().orElseThrow();
    assertThat(found.violation().check()).endsWith(row.codes("violation").getFirst());
    assertShown(
        row,
        row.with("states", search.search().states())
            .with("steps", found.schedule().steps().size()));
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0}")
  @MethodSource("slowFlaws")
  void findsTheDeeperFlaw(Row row) throws IOException {
    findsTheFlaw(row);
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0}")
  @MethodSource("passingWithoutFlaw")
  void passesWithoutTheFlaw(Row row) {
    Exploration search = explore(row, "system.flaw=null");

    assertThat(search.verdict()).as("%s", search.doubts()).isEqualTo(Verdict.PASS);
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void aScenarioEndsAsItExpects(Row row) throws IOException {
    Exploration search =
        explore(load(row, List.of()), row.cell("outcome").contains("--beyond-budget"));

    assertThat(search.asExpected()).as("%s", search.doubts()).isTrue();
    assertThat(row.cell("outcome"))
        .contains(
            search
                .counterexample()
                .map(found -> found.schedule().steps().size() + " steps")
                .orElse("pass"));
    assertShown(row, row.with("states", search.search().states()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos", "two-phase-commit", "saga", "raft"})
  void everyFlawIsListedOnce(String protocol) throws IOException {
    List<String> listed =
        Stream.concat(table(FLAWS, "violation"), table(PAGE, "why not"))
            .flatMap(row -> row.codes("flaw").stream())
            .toList();

    assertThat(listed)
        .doesNotHaveDuplicates()
        .containsAll(PROTOCOLS.require(protocol).flaws().stream().map(Flaw::id).toList());
  }

  private static Exploration explore(Row row, String flaw) {
    List<String> overrides = Stream.concat(row.codes("`--set`").stream(), Stream.of(flaw)).toList();
    return explore(load(row, overrides), false);
  }

  private static Exploration explore(Scenario scenario, boolean beyondBudget) {
    return new Explorer(scenario, PROTOCOLS, beyondBudget)
        .explore(SearchLimits.ofMachine(), SearchListener.NONE);
  }

  private static Scenario load(Row row, List<String> overrides) {
    Path file = ROOT.resolve("scenarios/library/" + row.codes("scenario").getFirst() + ".yaml");
    return new ScenarioLoader(PROTOCOLS).load(file, overrides);
  }

  private static synchronized void assertShown(Row shown, Row actual) throws IOException {
    if (Boolean.getBoolean("faultline.docs.update")) {
      Files.writeString(
          shown.file(),
          Files.readString(shown.file()).replace(shown.toString(), actual.toString()));
    } else {
      assertThat(actual).as("-Dfaultline.docs.update=true rewrites the page").isEqualTo(shown);
    }
  }
}
