package dev.faultline.maelstrom.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class PtraceLauncherTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rw-r--r-- | #!/bin/sh               | ./node is not executable; run chmod +x
          rwxr-xr-x | print(1)                | nor a script that begins with #!
          rwxr-xr-x | #!/bin/shCR             | Windows line endings
          rwxr-xr-x | #!/no/such/python       | needs the interpreter /no/such/python
          rwxr-xr-x | #!/usr/bin/env pithon3  | pithon3, which is not on the PATH
          """)
  void refusesAFileThatCannotRun(String permissions, String firstLine, String message)
      throws IOException {
    write("node", permissions, firstLine.replace("CR", "\r") + "\n");

    assertThatThrownBy(() -> check("./node"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void asksForSourceCodeToBeBuilt() throws IOException {
    write("main.go", "rw-r--r--", "package main\n");

    assertThatThrownBy(() -> check("main.go"))
        .hasMessageStartingWith("main.go is source code; build it");
  }

  @Test
  void refusesWhatIsNoFile() {
    assertThatThrownBy(() -> check("./missing"))
        .hasMessage("there is no file " + folder + "/missing");
    assertThatThrownBy(() -> check("missing")).hasMessageEndingWith("or on the PATH");
    assertThatThrownBy(() -> check(folder.toString())).hasMessageContaining("is a folder");
  }

  @Test
  void findsAProgramInTheWorkingDirectoryBeforeThePath() throws IOException {
    write("true", "rwxr-xr-x", "#!/bin/sh\necho local \"$1\"\n");
    write("plain.sh", "rwxr-xr-x", "echo no first line\n");

    assertThat(new ProcessRun("true", "a b").in(folder).run().printed())
        .containsExactly("local a b");
    assertThat(new ProcessRun("./plain.sh").in(folder).run().printed())
        .containsExactly("no first line");
  }

  private void check(String program) {
    new PtraceLauncher().check(new ProcessRun(program).in(folder).spec());
  }

  private void write(String name, String permissions, String content) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), content),
        PosixFilePermissions.fromString(permissions));
  }
}
