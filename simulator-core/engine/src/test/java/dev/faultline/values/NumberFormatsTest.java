package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers as a person reads them. */
@Isolated("changes the default locale")
class NumberFormatsTest {
  @Test
  void aSlowRateIsAboveZero() {
    assertThat(NumberFormats.rate(12.4)).isEqualTo("12/s");
    assertThat(NumberFormats.rate(0.4)).isEqualTo("24/min");
    assertThat(NumberFormats.rate(0.005)).isEqualTo("18/h");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0 ns",
    "999, 999 ns",
    "1500, 1.5 µs",
    "999499, 999 µs",
    "999500, 1 ms",
    "4123456, 4.12 ms",
    "72286207, 72.3 ms",
    "999499999, 999 ms",
    "999500000, 1 s",
    "60008040546, 60 s",
    "3600000000000, 3 600 s",
    "-1500000, -1.5 ms",
  })
  void durationsHaveThreeDigitsAndTheirOwnUnit(long nanos, String text) {
    assertThat(NumberFormats.duration(nanos)).isEqualTo(text);
  }

  @Test
  void countsAreGroupedWhateverTheLocale() {
    Locale usual = Locale.getDefault();
    try {
      Locale.setDefault(Locale.GERMANY);
      assertThat(NumberFormats.count(1_251_934)).isEqualTo("1 251 934");
    } finally {
      Locale.setDefault(usual);
    }
  }

  @Test
  void oneThingIsSingular() {
    assertThat(NumberFormats.count(1, "event")).isEqualTo("1 event");
    assertThat(NumberFormats.count(0, "event")).isEqualTo("0 events");
    assertThat(NumberFormats.count(1, "entry was", "entries were")).isEqualTo("1 entry was");
    assertThat(NumberFormats.count(1200, "entry was", "entries were"))
        .isEqualTo("1 200 entries were");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "0.30000000000000004, 0.3",
    "2.5, 2.5",
    "0.000125, 0.000125",
    "12000, 12 000",
    "-123456.5, -123 456.5"
  })
  void plainNumbersHaveNoTrailingZeros(double value, String text) {
    assertThat(NumberFormats.plain(value)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "1250000, 1.25 ms",
    "9994000, 9.99 ms",
    "9996000, 10 ms",
    "99940000, 99.9 ms",
    "99960000, 100 ms",
    "119000000000, 119 s",
    "150000000000, 2.5 min",
    "7200000000000, 2 h",
    "36000000000000000, 10 000 h"
  })
  void scaledDurationsUseMinutesAndHours(long nanos, String text) {
    assertThat(NumberFormats.scaledDuration(nanos)).isEqualTo(text);
  }

  @Test
  void aPercentageIsRoundedAsAsked() {
    assertThat(NumberFormats.percent(0.98765, Rounding.significant(3))).isEqualTo("98.8 %");
    assertThat(NumberFormats.percent(0.05, Rounding.significant(3))).isEqualTo("5 %");
    assertThat(NumberFormats.percent(0.05, Rounding.decimals(1))).isEqualTo("5.0 %");
  }

  @ParameterizedTest
  @CsvSource({
    "10000000000, 25000000000, 10–25 s",
    "4000000000, 4509999999, 4–4.5 s",
    "29331000000, 29335900000, 29.331–29.335 s",
    "0, 266000000, 0–0.26 s",
    "300000000, 300000004, 0.3 s",
  })
  void stretchesAreBrief(long from, long to, String text) {
    assertThat(NumberFormats.stretch(from, to)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 100 %",
    "0.99999, 99.99 %",
    "0.98765, 98.76 %",
    "0.28999999999999992, 29 %",
    "0, 0 %"
  })
  void percentagesAreNeverRoundedUp(double share, String text) {
    assertThat(NumberFormats.percent(share, Rounding.DOWN)).isEqualTo(text);
  }

  @Test
  void aShareOfNothingIsNotShownAsANumber() {
    assertThat(NumberFormats.percent(Double.NaN, Rounding.DOWN)).isEqualTo("n/a");
    assertThat(NumberFormats.percent(Double.POSITIVE_INFINITY, Rounding.DOWN)).isEqualTo("n/a");
  }

  @Test
  void momentsHaveMilliseconds() {
    assertThat(NumberFormats.moment(12_304_999_999L)).isEqualTo("12.304 s");
    assertThat(NumberFormats.since(1_400_000_000L)).isEqualTo("1.4 s");
  }

  @ParameterizedTest
  @CsvSource({
    "900, 900 ns",
    "95000000000, 95 s",
    "120000000000, 2 min",
    "7199000000000, 119 min",
    "7200000000000, 2 h",
    "12240000000000, 3.4 h",
    "172800000000000, 2 days",
  })
  void longTimesHaveLongUnits(long nanos, String text) {
    assertThat(NumberFormats.span(nanos)).isEqualTo(text);
  }
}
