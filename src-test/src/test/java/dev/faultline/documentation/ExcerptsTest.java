package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A page that explains a program of this checkout shows it as it is. */
class ExcerptsTest {
  @Test
  @DisplayName("docs/guides/your-own-service.md shows code of the adapter that it explains")
  void adapter() throws IOException {
    String sources = words(sources(Page.ROOT.resolve("src-test/guests/microraft/src/main")));
    List<Page.Block> excerpts =
        Page.read(Page.ROOT.resolve("docs/guides/your-own-service.md")).blocks().stream()
            .filter(block -> block.language().equals("java"))
            .toList();
    assertThat(excerpts)
        .isNotEmpty()
        .allSatisfy(block -> assertThat(sources).contains(words(block.text())));
  }

  @Test
  void theGuideToDirectedTestsShowsCodeThatIsTested() throws IOException {
    String sources = words(sources(Page.ROOT.resolve("scenarios/junit/src/test"))).replace(" ", "");

    assertThat(Page.read(Page.ROOT.resolve("docs/guides/directed-tests.md")).blocks())
        .filteredOn(block -> block.language().equals("java"))
        .isNotEmpty()
        .allSatisfy(block -> assertThat(sources).contains(words(block.text()).replace(" ", "")));
  }

  @ParameterizedTest
  @CsvSource({"writing-a-protocol.md, single", "replicating-a-protocol.md, replicated"})
  @DisplayName("the tutorial's excerpts are code of the template that it generates")
  void template(String page, String template) throws IOException {
    Path templates = Page.ROOT.resolve("scenarios/cli/src/main/resources/dev/faultline/cli/new");
    String source = words(sources(templates.resolve(template)));
    assertThat(Page.read(Page.ROOT.resolve("docs/guides").resolve(page)).blocks())
        .filteredOn(block -> block.language().equals("java") && block.title().isEmpty())
        .isNotEmpty()
        .allSatisfy(block -> assertThat(source).contains(words(block.text())));
  }

  private static String sources(Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file :
          files.filter(file -> file.toString().matches(".*\\.java(\\.txt)?")).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }

  /** However it is indented and broken into lines. */
  private static String words(String code) {
    return code.replaceAll("\\s+", " ").strip();
  }
}
