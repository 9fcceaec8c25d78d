package dev.faultline.program.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class BasicBlockTest {

  record Sample(String name) {
    int branch(boolean flag) {
      return flag ? 1 : 2;
    }

    int handlers(InputStream source, Object other) {
      try (InputStream in = source) {
        synchronized (name) {
          return other instanceof Sample(String inner) ? inner.length() : in.read();
        }
      } catch (IOException | IllegalStateException e) {
        return -1;
      } catch (Throwable e) {
        return -2;
      } finally {
        System.out.flush();
      }
    }
  }

  private static List<BasicBlock> blocks() throws IOException {
    try (InputStream in = Sample.class.getResourceAsStream("BasicBlockTest$Sample.class")) {
      return BasicBlock.of(in.readAllBytes());
    }
  }

  @Test
  void eachBranchAndTheCodeAfterItHaveTheirOwnIds() throws IOException {
    assertThat(blocks())
        .filteredOn(block -> block.frame().startsWith("BasicBlockTest$Sample.branch:"))
        .extracting(BasicBlock::isEntry)
        .containsExactly(true, false, false, false);
    assertThat(blocks()).extracting(BasicBlock::id).doesNotHaveDuplicates();
  }

  @Test
  void whatTheCompilerGeneratesIsLeftOut() throws IOException {
    assertThat(blocks())
        .filteredOn(BasicBlock::isCatch)
        .extracting(BasicBlock::caught)
        .containsExactly(List.of("IOException", "IllegalStateException"), List.of("Throwable"));
    assertThat(blocks()).noneMatch(block -> block.frame().contains(".toString"));
  }
}
