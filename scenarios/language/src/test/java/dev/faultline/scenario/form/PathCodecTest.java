package dev.faultline.scenario.form;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.tree.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathCodecTest {

  @TempDir Path folder;

  @Test
  void aStoredRunFindsTheFilesOfItsProject() throws IOException {
    Path lib = Files.createDirectory(folder.resolve("lib"));

    assertThat(new PathCodec(folder.resolve("out/seed-1")).read(new Value(Tree.text("lib"), "")))
        .isEqualTo(lib);
  }

  @Test
  void aPathBelowTheWorkingDirectoryStaysRelative() {
    PathCodec codec = new PathCodec(folder);

    assertThat(codec.write(codec.read(new Value(Tree.text("pom.xml"), ""))))
        .isEqualTo(Tree.text("pom.xml"));
  }
}
