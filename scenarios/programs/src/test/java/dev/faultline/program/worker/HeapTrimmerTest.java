package dev.faultline.program.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("system")
@Isolated("another test's run would replace the idle worker")
class HeapTrimmerTest {
  static final class FillsTheHeap {
    public static void main(String[] arguments) throws InterruptedException {
      byte[][] chunks = new byte[Integer.parseInt(arguments[0])][1 << 20];
      System.out.println(chunks.length);
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @Test
  void aWorkerReturnsTheHeapOfAnEarlierRun() {
    // No other test has this option, so these runs have a worker to themselves.
    String option = "-Xmx2050m";
    for (int mebibytes : List.of(900, 1)) {
      ProgramRun.once(
              FillsTheHeap.class,
              "system.config.jvmOptions=[" + option + "]",
              "system.config.args=['" + mebibytes + "']")
          .withoutViolation();
    }

    List<Long> residentPages = new ArrayList<>();
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      Path process = Path.of("/proc/" + child.pid());
      try {
        if (Files.readString(process.resolve("cmdline")).contains(option)) {
          residentPages.add(Long.valueOf(Files.readString(process.resolve("statm")).split(" ")[1]));
        }
      } catch (IOException ignored) {
        // A worker that this one has replaced has just ended.
      }
    }
    assertThat(residentPages).singleElement().matches(pages -> pages * 4096 < 700L << 20);
  }
}
