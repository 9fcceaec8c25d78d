package dev.faultline.family.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.program.rewrite.BasicBlock;
import dev.faultline.program.wire.OwnPackages;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramCoverageAnalyzerTest {
  static final class Sample {
    void use(Runnable work, Closeable file) {
      try {
        work.run();
      } finally {
        try {
          file.close();
        } catch (IOException e) {
          System.out.flush();
        }
      }
    }
  }

  @Test
  void aCatchBlockWithinFinallyCountsOnce(@TempDir Path folder) throws IOException {
    List<BasicBlock> blocks = writeSample(folder);
    List<BasicBlock> copies = blocks.stream().filter(BasicBlock::isCatch).toList();
    assertThat(copies).hasSize(2);

    assertThat(coverage(folder, blocks.getFirst()).neverCaught()).hasSize(1);
    CodeCoverage caught = coverage(folder, copies.getFirst());
    assertThat(caught.catchBlocks()).isOne();
    assertThat(caught.neverCaught()).isEmpty();
  }

  @Test
  void codeThatOnlyAManifestNamesIsCounted(@TempDir Path folder) throws IOException {
    List<BasicBlock> blocks = writeSample(Files.createDirectory(folder.resolve("lib")));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "absent.jar lib/");
    Path jar = folder.resolve("app.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();

    assertThat(coverage(jar, blocks.getFirst()).blocks()).isEqualTo(blocks.size());
  }

  private static List<BasicBlock> writeSample(Path folder) throws IOException {
    try (InputStream in =
        Sample.class.getResourceAsStream("ProgramCoverageAnalyzerTest$Sample.class")) {
      byte[] classFile = in.readAllBytes();
      Files.write(folder.resolve("Sample.class"), classFile);
      return BasicBlock.of(classFile);
    }
  }

  private static CodeCoverage coverage(Path entry, BasicBlock covered) {
    return ProgramCoverageAnalyzer.analyze(
        List.of(entry.toString()), new OwnPackages(List.of("")), List.of(covered.id()));
  }
}
