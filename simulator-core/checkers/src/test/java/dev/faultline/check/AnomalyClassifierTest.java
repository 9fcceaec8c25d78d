package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import org.junit.jupiter.api.Test;

/** Headlines name the anomaly, and know the operation that shows it. */
class AnomalyClassifierTest {
  private final Story story = new Story();

  private void assertNamed(String headline, long offender) {
    Anomaly anomaly =
        new Linearizability<>(new KvModel())
            .check(story.list())
            .counterexample()
            .orElseThrow()
            .anomaly()
            .orElseThrow();
    assertThat(anomaly.headline()).isEqualTo(headline);
    assertThat(anomaly.offender().id()).isEqualTo(offender);
  }

  @Test
  void namesAStaleRead() {
    story.put("c1", "k", "a", 1, 2).put("c2", "k", "b", 3, 4).got("c3", "k", "a", 5, 6);
    assertNamed("Stale read: c1 put k = a, then c2 put k = b, then c3 got k = a", 2);
  }

  @Test
  void staleReadThatBeginsAsTheLastOneEnds() {
    story.put("c1", "k", "a", 1, 9).got("c2", "k", "a", 2, 3).got("c2", "k", "", 3, 4);
    assertNamed("Stale read: c2 got k = a, then nothing for k", 2);
  }

  @Test
  void namesALostUpdate() {
    story
        .put("c1", "k", "a", 1, 2)
        .swapped("c2", "k", "a", "b", true, 3, 4)
        .swapped("c3", "k", "a", "c", true, 5, 6);
    assertNamed("Lost update: c2 changed k from a to b, then c3 changed k from a to c", 2);
  }

  @Test
  void namesALostAppend() {
    story
        .appended("c1", "k", "a", 1, 2)
        .appended("c2", "k", "b", 3, 4)
        .appended("c1", "k", "c", 5, 6)
        .got("c3", "k", "ac", 7, 8);
    assertNamed(
        "Lost or reordered write: c2 appended b to k, then c1 appended c to k, but c3 got k = ac",
        3);
  }

  @Test
  void namesAReadFromTheFuture() {
    story.got("c1", "k", "a", 1, 2).put("c2", "k", "a", 3, 4);
    assertNamed("Read from the future: c1 got k = a before c2 put k = a", 0);
  }

  @Test
  void namesAnAbortedRead() {
    story.failed("c1", new KvOperation.Put("k", "a"), 1, 2).got("c2", "k", "a", 3, 4);
    assertNamed("Aborted read: c1 put k = a, which failed, and yet c2 got k = a", 1);
  }

  @Test
  void namesAValueThatWasNeverWritten() {
    story.got("c1", "k", "z", 1, 2);
    assertNamed("Value never written: c1 got k = z", 0);
  }

  @Test
  void namesAnOperationAppliedTwice() {
    story.appended("c1", "k", "a", 1, 2).appended("c2", "k", "b", 3, 4).got("c3", "k", "aba", 5, 6);
    assertNamed("Applied twice: c1 appended a to k once, but c3 saw it twice", 2);
  }

  @Test
  void aValueThatWasPutWholeIsNotAppliedTwice() {
    story.put("c1", "k", "aa", 1, 2).appended("c2", "k", "a", 3, 4).got("c3", "k", "aa", 5, 6);
    assertNamed("Stale read: c2 appended a to k, then c3 got k = aa", 2);
  }

  @Test
  void aResultThatFitsSeveralAnomaliesIsGivenNone() {
    story.put("c1", "k", "a", 1, 2).swapped("c2", "k", "a", "b", false, 3, 4);
    assertNamed(
        "Impossible result: c2 found k to be other than a, which no order of the operations explains",
        1);
  }
}
