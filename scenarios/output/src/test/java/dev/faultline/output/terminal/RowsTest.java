package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Rows of names and values, and characters that a terminal shows. */
class RowsTest {
  private static final TerminalStyle UNICODE = new TerminalStyle(false, true);

  @Test
  void longValuesGoOnBelow() {
    String value = "word ".repeat(30).strip();
    String text = new Rows(UNICODE).row("name", value).toString();

    assertThat(text.lines()).hasSize(2).allMatch(line -> line.length() <= 96);
    assertThat(text.lines().findFirst().orElseThrow()).startsWith("  name          word word");
    assertThat(text.lines().skip(1)).allMatch(line -> line.startsWith(" ".repeat(16) + "word"));
    assertThat(text.replaceAll("\\s+", " ").strip()).isEqualTo("name " + value);
  }

  @Test
  void aLineEndInAnItemStartsNoRow() {
    assertThat(new Rows(UNICODE).items("losses", List.of("2 failed: a\nPASS")).toString())
        .isEqualTo("  losses        2 failed: a PASS\n");
  }

  @Test
  void aLongNameStandsAboveItsValue() {
    assertThat(new Rows(UNICODE).row("three-phase-commit", "slow").toString())
        .isEqualTo("  three-phase-commit\n" + " ".repeat(16) + "slow\n");
  }

  @Test
  void aWordWithoutSpacesIsBrokenAnywhere() {
    assertThat(Rows.wrap("x".repeat(25), 10))
        .containsExactly("x".repeat(10), "x".repeat(10), "xxxxx");
  }

  @Test
  void commandsAreNeverBroken() {
    assertThat(new Rows(UNICODE).whole("replay", "x ".repeat(100)).toString()).hasLineCount(1);
  }

  @Test
  void asciiTerminalsGetAscii() {
    assertThat(TerminalStyle.PLAIN.legible("a · b → c – d … µs ‘e’ ü"))
        .isEqualTo("a | b -> c - d ... us 'e' ?");
    assertThat(UNICODE.legible("a · b")).isEqualTo("a · b");
  }

  @Test
  void coloursWrapOnlyText() {
    TerminalStyle ink = new TerminalStyle(true, true);

    assertThat(ink.bad("no")).isEqualTo("\u001b[1;31mno\u001b[0m");
    assertThat(ink.good("")).isEmpty();
    assertThat(UNICODE.good("yes")).isEqualTo("yes");
  }

  @Test
  void aNumberIsNotSplitBetweenItsDigitGroups() {
    assertThat(Rows.wrap("keeps 1 530 000 euro", 12)).containsExactly("keeps", "1 530 000", "euro");
  }

  @Test
  void aNumberKeepsItsUnit() {
    assertThat(Rows.wrap("until 260.69 s or 5 %", 12))
        .containsExactly("until", "260.69 s or", "5 %");
  }
}
