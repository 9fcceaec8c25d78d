package dev.faultline.reports.plot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LabelTextFitterTest {
  @Test
  void shortensToTheWidth() {
    assertThat(LabelTextFitter.shorten("partition", 9, String::length)).isEqualTo("partition");
    assertThat(LabelTextFitter.shorten("partition", 8, String::length)).isEqualTo("partiti…");
    assertThat(LabelTextFitter.shorten("crash  n1", 7, String::length)).isEqualTo("crash…");
    assertThat(LabelTextFitter.shorten("partition", 3, String::length)).isEmpty();
  }

  @Test
  void aNameKeepsBothEnds() {
    assertThat(LabelTextFitter.shortenInMiddle("timeout=200ms", 13, String::length))
        .isEqualTo("timeout=200ms");
    assertThat(LabelTextFitter.shortenInMiddle("timeout=200ms", 11, String::length))
        .isEqualTo("timeo…200ms");
  }

  @Test
  void controlCharactersBecomeSpaces() {
    assertThat(LabelTextFitter.printable("a\u0000b\nc\u009fd é")).isEqualTo("a b c d é");
  }

  @Test
  void widerTextsAreWider() {
    assertThat(LabelTextFitter.width("", ChartStyle.LABEL_FONT)).isZero();
    assertThat(LabelTextFitter.width("crash n4", ChartStyle.LABEL_FONT))
        .isGreaterThan(LabelTextFitter.width("crash", ChartStyle.LABEL_FONT));
  }
}
