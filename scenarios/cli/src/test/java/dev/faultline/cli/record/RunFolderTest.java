package dev.faultline.cli.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.support.RunRecorder;
import dev.faultline.execution.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private String traceOf(Told run) throws IOException {
    Path file = out.resolve("trace");
    Trace.of(run.recording(), "violation").write(file);
    return Files.readString(file);
  }
}
