package dev.faultline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("system")
@Isolated("replaces System.err")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ProgramVerificationProgressTest {
  @Test
  void theWaitForTheSecondJvmIsAnnounced(@TempDir Path folder) {
    ByteArrayOutputStream progress = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(progress, true, UTF_8));
    try {
      assertThat(new ProgramShell(Shell.in(folder)).run("run", "--no-files", "--verify").out())
          .contains("verified");
    } finally {
      System.setErr(original);
    }
    assertThat(progress.toString(UTF_8)).contains("verifying: the seed runs again");
  }
}
