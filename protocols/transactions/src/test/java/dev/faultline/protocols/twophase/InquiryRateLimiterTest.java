package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.commitment.Txid;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class InquiryRateLimiterTest {
  private static final Txid ID = new Txid(1, 1);

  /** The full pause is 20 ms for each transaction in doubt. */
  private static final InquiryBackOff BACK_OFF = new InquiryBackOff(Duration.ofMillis(1), 2);

  @Test
  void withFewTransactionsInDoubtThePauseDoublesUpToItsFullLength() {
    assertThat(inquiriesAfterAVote(BACK_OFF, 4, 320))
        .containsExactly(10, 20, 40, 80, 160, 240, 320);
  }

  @Test
  void withMoreThanFourInDoubtThePauseHasItsFullLengthAtOnce() {
    assertThat(inquiriesAfterAVote(BACK_OFF, 5, 320)).containsExactly(100, 200, 300);
  }

  @Test
  void thePauseIsAtMostAThousandServiceTimes() {
    assertThat(inquiriesAfterAVote(BACK_OFF, 500, 2000)).containsExactly(1000, 2000);
    assertThat(BACK_OFF.longestPause()).hasSeconds(1);
  }

  @Test
  void withoutAServiceTimeThereIsNoPause() {
    assertThat(inquiriesAfterAVote(InquiryBackOff.NONE, 500, 30)).containsExactly(10, 20, 30);
  }

  @Test
  void theFirstInquiryAboutARecoveredTransactionIsNotDelayed() {
    assertThat(inquiries(new InquiryRateLimiter(BACK_OFF), 5, 220)).containsExactly(10, 110, 210);
  }

  @Test
  void thePauseForARecoveredTransactionDoublesFromItsFirstInquiry() {
    assertThat(inquiries(new InquiryRateLimiter(BACK_OFF), 4, 170))
        .containsExactly(10, 20, 30, 50, 90, 170);
  }

  @Test
  void aForgottenTransactionHasNoPause() {
    InquiryRateLimiter limiter = new InquiryRateLimiter(BACK_OFF);
    limiter.startWaiting(ID, 0);
    limiter.forget(ID);

    assertThat(inquiries(limiter, 5, 10)).containsExactly(10);
  }

  private static long[] inquiriesAfterAVote(InquiryBackOff backOff, int inDoubt, long untilMillis) {
    InquiryRateLimiter limiter = new InquiryRateLimiter(backOff);
    limiter.startWaiting(ID, 0);
    return inquiries(limiter, inDoubt, untilMillis);
  }

  /** Returns the milliseconds at which a participant that tries every 10 ms may ask. */
  private static long[] inquiries(InquiryRateLimiter limiter, int inDoubt, long untilMillis) {
    return LongStream.iterate(10, millis -> millis <= untilMillis, millis -> millis + 10)
        .filter(millis -> limiter.tryAcquire(ID, inDoubt, Duration.ofMillis(millis).toNanos()))
        .toArray();
  }
}
