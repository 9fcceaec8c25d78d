package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the Chinese README equal to the English one in everything but its language. */
class TranslationTest {
  /** Digits with their scale, so that "2.2 million" equals "220 万". */
  private static final Pattern NUMBER =
      Pattern.compile("(\\d+(?: \\d{3})*(?:\\.\\d+)?)(?:\\s(million|万|亿))?");

  private static final Map<String, Integer> EXPONENTS = Map.of("million", 6, "万", 4, "亿", 8);

  private final Page english;
  private final Page chinese;

  TranslationTest() throws IOException {
    english = Page.read(Page.ROOT.resolve("README.md"));
    chinese = Page.read(Page.ROOT.resolve("README.zh-CN.md"));
  }

  @Test
  void codeBlocksAreEqual() {
    assertThat(chinese.blocks())
        .map(Page.Block::text)
        .isNotEmpty()
        .isEqualTo(english.blocks().stream().map(Page.Block::text).toList());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "links, \\]\\((?!README)[^)]+\\)",
    "inline code, `[^`\\n]+`",
    "headings and rows, (?m)^[#|-]+"
  })
  void markupIsEqual(String what, String regex) {
    Pattern pattern = Pattern.compile(regex);
    assertThat(find(pattern, chinese).map(MatchResult::group))
        .as(what)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            find(pattern, english).map(MatchResult::group).toList());
  }

  @Test
  void numbersAreEqual() {
    assertThat(numbers(chinese)).isNotEmpty().containsExactlyInAnyOrderElementsOf(numbers(english));
  }

  private static List<String> numbers(Page page) {
    return find(NUMBER, page).map(TranslationTest::value).toList();
  }

  private static String value(MatchResult number) {
    int exponent = number.group(2) == null ? 0 : EXPONENTS.getOrDefault(number.group(2), 0);
    return new BigDecimal(number.group(1).replace(" ", ""))
        .movePointRight(exponent)
        .toPlainString();
  }

  private static Stream<MatchResult> find(Pattern pattern, Page page) {
    return pattern.matcher(String.join("\n", page.prose())).results();
  }
}
