package dev.faultline.protocols.exclusion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.protocols.exclusion.ResourceMessage.TokenRefused;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.exclusion.ResourceMessage.WriteValue;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FencedResourceServerTest {
  private static final Tenure OLD = new Tenure(new Session(NodeId.of("c1"), 1), 1);
  private static final Tenure NEW = new Tenure(new Session(NodeId.of("c2"), 1), 1);

  private final FakeContext<ResourceMessage> context = new FakeContext<>("r1");
  private int compactEvery;
  private FencedResourceServer resource = newLife();

  private FencedResourceServer newLife() {
    FencedResourceServer incarnation =
        new FencedResourceServer(context, Fence.BY_TOKEN, compactEvery);
    incarnation.start();
    return incarnation;
  }

  private ResourceMessage answerTo(ResourceMessage request) {
    resource.receive(request.tenure().session().client(), request);
    context.fakeDisk().completeSyncs();
    return context.takeSent().getLast().message();
  }

  @Test
  void aLaterHoldersReadFencesAnEarlierOnesWriteAlsoAfterARestart() {
    answerTo(new ReadValue(OLD, "k", 33));
    answerTo(new ReadValue(NEW, "k", 34));
    resource = newLife();

    assertThat(answerTo(new WriteValue(OLD, "k", 33, 1))).isEqualTo(new TokenRefused(OLD));
    assertThat(answerTo(new WriteValue(OLD, "other", 33, 1))).isEqualTo(new ValueWritten(OLD));
  }

  @ParameterizedTest
  @CsvSource({"1, 20", "3, 20", "3, 200"})
  void compactionKeepsValuesTokensAndRepliesAndBoundsTheLog(int every, int writes) {
    compactEvery = every;
    resource = newLife();
    WriteValue early = new WriteValue(OLD, "early", 33, 7);
    answerTo(early);
    for (int number = 1; number <= writes; number++) {
      answerTo(new WriteValue(new Tenure(NEW.session(), number), "k", number, number));
      context.fakeDisk().crash();
      resource = newLife();
      assertThat(context.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(every);
    }

    Tenure next = new Tenure(OLD.session(), 2);
    assertThat(answerTo(early)).isEqualTo(new ValueWritten(OLD));
    assertThat(context.facts()).containsOnlyOnce(new ValueStored("early", OLD, 7));
    assertThat(answerTo(new ReadValue(next, "early", 32))).isEqualTo(new TokenRefused(next));
    assertThat(answerTo(new ReadValue(next, "early", 34))).isEqualTo(new ValueIs(next, 7));
    assertThat(answerTo(new ReadValue(next, "k", writes))).isEqualTo(new ValueIs(next, writes));
  }

  @Test
  void nobodyReadsBeforeTheFenceIsDurable() {
    resource.receive(NodeId.of("c2"), new ReadValue(NEW, "k", 34));

    assertThat(context.takeSent()).isEmpty();
  }

  @Test
  void aWriteThatComesAgainIsConfirmedAndNotDoneAgain() {
    WriteValue write = new WriteValue(OLD, "k", 33, 1);
    answerTo(write);
    answerTo(new WriteValue(NEW, "k", 34, 2));

    assertThat(answerTo(write)).isEqualTo(new ValueWritten(OLD));
    assertThat(context.facts())
        .containsExactly(new ValueStored("k", OLD, 1), new ValueStored("k", NEW, 2));
  }

  @Test
  void aWriteOverAnothersIsAViolation() {
    ValueRead read = new ValueRead("k", OLD, 0);
    ValueStored between = new ValueStored("k", NEW, 1);
    ValueStored late = new ValueStored("k", OLD, 1);
    new InvariantHarness(new MutualExclusion("s"))
        .sees("r1", read, between, new ValueStored("other", OLD, 1))
        .findsNothing();
    new InvariantHarness(new MutualExclusion("s"))
        .sees("r1", read, between, late)
        .finds(
            "c1 wrote k = 1, overwriting the value 1 that c2 had written since its read (lost update)",
            read,
            between,
            late);
  }
}
