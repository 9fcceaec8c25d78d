package dev.faultline.output.support;

import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.output.record.OutputFiles;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The exit codes of the program. */
public final class ExitCode {
  public static final int AS_EXPECTED = 0;
  public static final int NOT_AS_EXPECTED = 1;
  public static final int UNDECIDED = 2;
  public static final int NONDETERMINISM = 3;
  public static final int NOTHING_MATCHED = 4;
  public static final int BAD_INPUT = 64;
  public static final int INTERNAL_ERROR = 70;

  /** For the {@code exitCodeList} of a command whose other codes have their own meanings. */
  public static final String BAD_INPUT_HELP = "64:bad usage or bad scenario";

  public static final String INTERNAL_ERROR_HELP =
      "70:internal error, or results that could not be written";

  /** The failure codes, the most severe first. */
  private static final List<Integer> BY_SEVERITY =
      List.of(
          INTERNAL_ERROR, BAD_INPUT, NONDETERMINISM, NOT_AS_EXPECTED, UNDECIDED, NOTHING_MATCHED);

  private ExitCode() {}

  /** Returns the exit code of a run, comparing its verdict with {@code expect}. */
  public static int of(CompletedRun run) {
    if (run.asExpected()) {
      return AS_EXPECTED;
    }
    return run.result().verdict() == Verdict.UNDECIDED && run.errors().isEmpty()
        ? UNDECIDED
        : NOT_AS_EXPECTED;
  }

  /**
   * Returns the exit code of a command that has written these files. A failure takes precedence
   * over a missing page or chart: it fails a build too, and says more.
   */
  public static int afterWriting(int code, OutputFiles files) {
    return code == AS_EXPECTED && files.isIncomplete() ? INTERNAL_ERROR : code;
  }

  /** Returns the most severe of several exit codes. */
  public static int mostSevere(Collection<Integer> codes) {
    return BY_SEVERITY.stream().filter(codes::contains).findFirst().orElse(AS_EXPECTED);
  }

  /** Returns each code with its meaning, for commands that have no list of their own. */
  public static Map<String, String> list() {
    Map<String, String> list = new LinkedHashMap<>();
    list.put("0", "ended as expected");
    list.put("1", "did not end as expected");
    list.put("2", "undecided: a limit was hit, a check gave up, or nothing happened");
    list.put("3", "nondeterminism detected: the same seed gave a different run");
    list.put("4", "nothing matched");
    list.put("64", "bad usage or bad scenario");
    list.put("70", "internal error, or results that could not be written");
    return list;
  }
}
