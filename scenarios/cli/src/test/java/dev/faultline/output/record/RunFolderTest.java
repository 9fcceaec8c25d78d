package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.faultline.execution.Progress;
import dev.faultline.output.support.RunRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a run. */
class RunFolderTest {
  /** The first run that asks for it has no memory left. */
  private static final class Exhausted implements Progress {
    private boolean happened;

    @Override
    public void at(double share) {
      if (!happened) {
        happened = true;
        throw new OutOfMemoryError("of a test");
      }
    }
  }

  @TempDir private Path out;

  @Test
  @DisplayName("a run that is too long to be recorded has its other files, with the trace")
  void tooLong() throws IOException {
    Told run = Told.library("raft/flaw-r01-commit-by-counting");
    RunFolder.Contents contents =
        RunRecorder.record(
            run.run(), run.again(), false, "9.9", "./faultline run it", new Exhausted());
    RunFolder folder = new RunFolder(out, "long", 1);
    folder.write(contents, place -> {});

    assertThat(folder.path().resolve("report.html")).doesNotExist();
    assertThat(folder.path().resolve(RunFolder.RESULT)).isNotEmptyFile();
    assertThat(folder.path().resolve(RunFolder.TRACE))
        .content()
        .isEqualToNormalizingNewlines(traceOf(run));
  }

  @Test
  @DisplayName("a file that another thread cannot write fails the folder, which keeps the last run")
  void unwritable() throws IOException {
    Told run = Told.library("raft/flaw-r01-commit-by-counting");
    RunFolder folder = new RunFolder(out, "again", 1);
    folder.write(withJson(run, "{}"), place -> {});
    RunFolder.Contents unencodable = withJson(run, String.valueOf(Character.MIN_SURROGATE));
    Path comparison = out.resolve("comparison");
    SequencedMap<Path, RunFolder.Contents> runs = new LinkedHashMap<>();
    runs.put(ComparisonFolder.ofRun(comparison, 1, "again"), unencodable);

    assertThatIOException().isThrownBy(() -> folder.write(unencodable, place -> {}));
    assertThatIOException()
        .isThrownBy(() -> ComparisonFolder.write(comparison, "{}", runs, place -> {}));

    assertThat(folder.path().resolve(RunFolder.RESULT)).hasContent("{}");
    assertThat(comparison).doesNotExist();
  }

  private static RunFolder.Contents withJson(Told run, String json) {
    return new RunFolder.Contents(
        run.run(),
        json,
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private String traceOf(Told run) throws IOException {
    Path file = out.resolve("trace");
    Trace.of(run.recording(), "violation").write(file);
    return Files.readString(file);
  }
}
