package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.cli.Shell.Answer;
import dev.faultline.histories.DataType;
import dev.faultline.histories.Event;
import dev.faultline.histories.HistoryFormat;
import dev.faultline.histories.HistoryReader;
import dev.faultline.history.Operation;
import dev.faultline.isolation.VersionOrderAssumption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class CheckCommandTest {
  private static final String WRITE_SKEW =
      """
      {:process 4, :type :invoke, :f :txn, :value [[:r "y" nil] [:append "x" 1]]}
      {:process 9, :type :invoke, :f :txn, :value [[:r "x" nil] [:append "y" 2]]}
      {:process 4, :type :ok, :f :txn, :value [[:r "y" []] [:append "x" 1]]}
      {:process 9, :type :ok, :f :txn, :value [[:r "x" []] [:append "y" 2]]}
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "0, '', check/uncertain-input",
    "nil, '', check/qualified-violation",
    "nil, ' --jepsen-compatible', check/limited-evidence",
    "1, '', ''"
  })
  void aWarningHasAnIdInTheSummaryAndInJson(String read, String option, String id) {
    String history =
        """
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value %s}
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value %s}
        """
            .formatted(read.equals("0") ? "0" : "nil", read.equals("nil") ? "nil" : "1");
    List<String> expected = id.isEmpty() ? List.of() : List.of(id);

    for (String format : List.of("", " --json")) {
      String out = check(history, "--model register" + option + format).out();
      assertThat(
              Pattern.compile("[\\[\"](check/[a-z-]+)")
                  .matcher(out)
                  .results()
                  .map(found -> found.group(1))
                  .distinct())
          .containsExactlyElementsOf(expected);
    }
  }

  @Test
  void aCycleIsExplainedOnceWithTheLinesOfItsOperations() {
    Answer answer =
        check(
            WRITE_SKEW,
            "--model list-append --consistency read-committed,serializable,strong-serializable");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out())
        .containsSubsequence(
            "PASS with warnings  read-committed",
            "VIOLATION  serializable",
            "Write skew",
            "process 4  lines 1, 3",
            "rw  T1 precedes T2, because",
            "ruled out     repeatable-read, and so every stronger model",
            "VIOLATION  strict-serializable",
            "as above")
        .containsOnlyOnce("rw  T2 precedes T1, because");
    assertThat(result("report.html")).contains("T2 precedes T1, because", "lines 2, 4");
    assertThat(xml()).contains("tests=\"3\" failures=\"2\" errors=\"0\"", "T2 precedes T1");
  }

  @Test
  void severalModelsEndWithAnOverview() {
    String history = op(0, "write", 1) + op(0, "write", 2) + op(1, "read", 1) + op(0, "write", 3);

    assertThat(
            check(history, "--model register --consistency linearizable,sequential,causal,eventual")
                .out())
        .containsSubsequence(
            "UNDECIDED  eventual",
            "violated      linearizable\n",
            "held          sequential · causal\n",
            "undecided     eventual\n",
            "examples      the history may have more violations");
    assertThat(check(history, "--model register --consistency causal").out())
        .doesNotContain("held", "examples");
  }

  @Test
  void theExampleIsOfTheKeyWithTheEarliestViolation() {
    String history =
        """
        {:process 0, :type :invoke, :f :write, :value [:a 1]}
        {:process 0, :type :ok, :f :write, :value [:a 1]}
        {:process 0, :type :invoke, :f :write, :value [:b 2]}
        {:process 0, :type :ok, :f :write, :value [:b 2]}
        {:process 1, :type :invoke, :f :read, :value [:b nil]}
        {:process 1, :type :ok, :f :read, :value [:b nil]}
        {:process 1, :type :invoke, :f :read, :value [:a nil]}
        {:process 1, :type :ok, :f :read, :value [:a nil]}
        """;
    String kv =
        history
            .replace(":write", ":put")
            .replace(":read", ":get")
            .replaceAll(":value \\[(\\S+) (\\S+)]", ":key $1, :value $2");

    assertThat(check(history, "--model register --independent").out()).contains("lines 5, 6");
    assertThat(check(kv, "--model kv").out()).contains("lines 5, 6");
  }

  @Test
  void theExampleOfAViolationWithoutAWarningNeedsNoAssumption() {
    String crossed = op(0, "write", 1) + op(1, "write", 2) + op(1, "read", 1) + op(0, "read", 2);
    String direct = op(2, "write", 3) + op(2, "write", 4) + op(2, "read", 3);

    assertThat(check(crossed + direct, "--model register --consistency read-your-writes").out())
        .contains("O4", "read 1 and so missed")
        .doesNotContain("process 2");
  }

  @Test
  void anAllowedAnomalyPasses() {
    Answer answer =
        check(WRITE_SKEW, "--model list-append --consistency snapshot-isolation --no-files");

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).containsPattern("allowed +Write skew").doesNotContain("precedes");
    assertThat(shell.file("out")).doesNotExist();
  }

  @Test
  void jsonIsTheOnlyOutputAndEqualsTheFile() {
    Answer answer = check(WRITE_SKEW, "--model list-append --json");

    assertThat(answer.out()).isEqualTo(result("result.json"));
    JsonNode report = new JsonMapper().readTree(answer.out()).at("/checks/0");
    assertThat(report.at("/name").asString()).isEqualTo("strict-serializable");
    assertThat(report.at("/anomalyTypes/0").asString()).isEqualTo("G2-item");
    assertThat(report.findValuesAsString("line")).containsExactlyInAnyOrder("1", "2");
    assertThat(report.findValuesAsString("relation")).containsExactly("rw", "rw");
  }

  @Test
  void strictAcceptsOnlyAPassWithoutWarnings() {
    assertThat(check(op(0, "read", 0), "--model register").code()).isZero();
    assertThat(check(op(0, "read", 0), "--model register --strict").code()).isEqualTo(2);
    assertThat(check(op(0, "read", 0), "--model register --strict --initial 0").code()).isZero();
  }

  @Test
  void aViolationThatElleMissesFailsInEveryOutput() {
    String history =
        """
        {:process 1, :type :invoke, :f :txn, :value [[:w :k 1] [:r :j nil]]}
        {:process 1, :type :ok, :f :txn, :value [[:w :k 1] [:r :j 8]]}
        {:process 1, :type :invoke, :f :txn, :value [[:r :k nil]]}
        {:process 1, :type :ok, :f :txn, :value [[:r :k 1]]}
        """;

    Answer answer = check(history, "--model rw-register");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out()).contains("Garbage read", "--jepsen-compatible");
    assertThat(result("result.json")).contains("\"verdict\": \"violation\"");
    assertThat(xml()).contains("failures=\"1\"");
    assertThat(check(history, "--model rw-register --jepsen-compatible").code()).isZero();
  }

  @Test
  void theOptionsOfABankReachItsChecker() {
    String history =
        """
        {:process 0, :type :invoke, :f :read}
        {:process 0, :type :ok, :f :read, :value {:a -1, :b 4}}
        """;
    String bank = "--model bank --strict --negative-balances --total-amount ";

    assertThat(check(history, bank + "3 --accounts :a,b").out())
        .startsWith("PASS  snapshot-isolation")
        .containsPattern("checked +only the invariants");
    assertThat(check(history, bank + "4").out()).contains("Wrong total");
    assertThat(check(history, bank + "3 --accounts a").out()).contains("Unexpected account");
    assertThat(check(history, "--model bank").out()).contains("Negative balance");
  }

  @Test
  void theBankOfARunIsCheckedForLinearizability() {
    String history =
        """
        {"id":0,"client":"c1","process":0,"operation":"audit","accounts":["a"],"invokedNanos":1,"completedNanos":2,"outcome":"unknown"}
        """;

    assertThat(check(history, "--model bank --max-steps 99").out()).contains("  linearizable  ");
    assertThat(check(history, "--model bank --total-amount 9").err()).contains("history of a run");
  }

  @Test
  void aBoundedSearchIsUndecided() {
    String history = (op(0, "write", 1) + op(1, "read", 1) + op(0, "write", 2)).repeat(5);

    Answer answer = check(history, "--model register --max-steps 1");

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out()).startsWith("UNDECIDED  linearizable").contains("\n  undecided ");
    assertThat(xml()).contains("failures=\"0\" errors=\"1\"", "<error type=\"UNDECIDED\"");
  }

  @Test
  void theInitialValueDecidesTheVerdict() {
    assertThat(check(op(0, "read", 7), "--model register --initial 7").code()).isZero();
    assertThat(check(op(0, "read", 7), "--model register --initial 8").code()).isEqualTo(1);
  }

  @Test
  void stalenessHasNoAgeWithoutTimestamps() {
    String history = op(0, "write", 1) + op(0, "write", 2) + op(1, "read", 1) + op(0, "write", 3);

    Answer answer = check(history, "--model register --consistency sequential");

    assertThat(answer.out()).containsPattern("staleness +1 of 1 read").doesNotContain(" ns");
    assertThat(result("result.json")).contains("\"staleReads\": 1").doesNotContain("ageMillis");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --model list-apend                             | did you mean 'list-append'?
          --model list-append --consistency serialisable | did you mean 'serializable'?
          --model list-append --consistency eventual     | expected strict-serializable,
          --model list-append --format jepsen-end        | did you mean 'jepsen-edn'?
          --model rw-register --assume wfr-key           | did you mean 'wfr-keys'?
          --model register --assume wfr-keys             | has no effect
          --model register --max-steps 0                 | steps
          --model list-append --classpath absent.jar     | there is no file 'absent.jar'
          --model list-append --open --no-files          | cannot be combined with --no-files
          --model register --settle-time 1s              | needs --consistency eventual
          --model list-append --consistency ,            | there is no ','
          --model list-append --exhaustive --jepsen-compatible | contradicts
          --model list-append --negative-balances        | has no effect
          --model mutex                                  | h.edn:1:
          """)
  void badInputGetsOneLineAndNoVerdict(String options, String message) {
    Answer answer = check(WRITE_SKEW, options);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).hasLineCount(1).contains(message);
    assertThat(answer.out()).isEmpty();
    assertThat(shell.file("out")).doesNotExist();
  }

  @Test
  void valuesStayText() {
    Answer answer =
        check(WRITE_SKEW.replace("\"x\"", "\"</script><u>\u001b[2J\""), "--model list-append");

    assertThat(answer.out()).contains("</script><u>").doesNotContain("\u001b");
    assertThat(result("report.html") + xml()).doesNotContain("<u>", "\u001b");
  }

  @Test
  void invisibleCharactersAreEscapedOnThePage() {
    Answer answer =
        check(WRITE_SKEW.replace("\"x\"", "\"\\u202e\\u0000\\ud800\""), "--model list-append");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(result("report.html")).contains("\\\\u202e\\\\u0000\\\\ud800");
  }

  @Test
  void aPassAnnouncesItsWarnings() {
    assertThat(check(op(0, "read", 0), "--model register").out())
        .startsWith("PASS with warnings  linearizable");
    assertThat(xml()).containsSubsequence("<system-out>", "guessed the initial value");
  }

  @Test
  void writesThatNothingReadAreUndecided() {
    assertThat(check(op(0, "write", 0), "--model register").code()).isEqualTo(2);
    assertThat(check(op(0, "write", 0), "--model register --jepsen-compatible").code()).isZero();
  }

  @Test
  void badInputRemovesEarlierResultsAndNothingElse() {
    check(op(0, "read", 0), "--model register");
    assertThat(check("{", "--model register").code()).isEqualTo(64);
    assertThat(shell.file("out/check/h.edn")).isEmptyDirectory();
    assertThat(shell.file("check.xml")).doesNotExist();

    Path swapped = shell.write("check.xml", WRITE_SKEW);
    check("{", "--model register");
    assertThat(swapped).hasContent(WRITE_SKEW);
  }

  @Test
  void helpHasExamplesAndItsOwnExitCodes() {
    String help = shell.run("check", "--help").out();

    assertThat(help).contains("Examples:", "1    a model is violated").doesNotContain("seed");
    assertThat(help.lines()).allMatch(line -> line.length() <= 96);
  }

  @Test
  void theHistoryIsNeverReplaced() {
    Path inResults = shell.write("check/h.edn/h.edn", WRITE_SKEW);
    String history = inResults.toString();

    Answer beside = shell.run("check", history, "--model=list-append", "--out=" + folder);
    Answer onTop =
        shell.run("check", history, "--model=list-append", "--no-files", "--junit-xml=" + history);

    assertThat(List.of(beside.code(), onTop.code())).containsExactly(1, 64);
    assertThat(inResults).hasContent(WRITE_SKEW);
  }

  /** A data type whose checker reports how many operations it was given. */
  public static final class Pings implements DataType, HistoryChecker {
    private record Ping() {}

    @Override
    public String name() {
      return "pings";
    }

    @Override
    public Record request(Event invocation) {
      return new Ping();
    }

    @Override
    public Object result(Record request, Event completion) {
      return "pong";
    }

    @Override
    public List<HistoryChecker> checkers() {
      return List.of(this);
    }

    @Override
    public List<ConsistencyModel> models() {
      return List.of(ConsistencyModel.CAUSAL);
    }

    @Override
    public HistoryReport check(List<Operation> history, ConsistencyModel model) {
      return HistoryReport.undecided(model, history.size(), "saw " + history.size());
    }
  }

  @Test
  void aModelIsFoundOnTheClassPath() {
    shell.write("own/META-INF/services/" + DataType.class.getName(), Pings.class.getName());
    String history = shell.write("h.edn", op(0, "ping", 1)).toString();

    Answer answer =
        shell.run("check", history, "--model=pings", "--no-files", "-cp=" + shell.file("own"));

    assertThat(answer.out()).contains("UNDECIDED  causal", "saw 1");
  }

  @Test
  void helpListsEveryValidWord() {
    String help = shell.run("check", "--help").out().replaceAll("-\n +", "-");

    assertThat(List.of(help.split("[\\s,]+")))
        .containsAll(HistoryReader.modelNames(ClassLoader.getPlatformClassLoader()))
        .containsAll(Stream.of(ConsistencyModel.values()).map(ConsistencyModel::key).toList())
        .containsAll(Stream.of(HistoryFormat.values()).map(HistoryFormat::key).toList())
        .containsAll(
            Stream.of(VersionOrderAssumption.values()).map(VersionOrderAssumption::key).toList());
  }

  private static String op(int process, String function, int value) {
    String rest = ", :process " + process + ", :f :" + function + ", :value " + value + "}\n";
    return "{:type :invoke" + rest + "{:type :ok" + rest;
  }

  private Answer check(String history, String options) {
    List<String> words =
        new ArrayList<>(List.of("check", shell.write("h.edn", history).toString()));
    words.addAll(List.of(options.split(" ")));
    words.addAll(List.of("--out=" + shell.file("out"), "--junit-xml=" + shell.file("check.xml")));
    return shell.run(words.toArray(String[]::new));
  }

  private String result(String name) {
    return Shell.read(shell.file("out/check/h.edn").resolve(name));
  }

  private String xml() {
    return Shell.read(shell.file("check.xml"));
  }
}
