package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.recording.Recording;
import dev.faultline.reports.SampleRun;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An explanation says "applied twice" where the facts show it, and only there. */
class AppliedTwiceTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final RequestId ID = new RequestId(new Session(NodeId.of("c1"), 7), 3);
  private static final String TWICE = "wrong; request c1#3 was applied twice";

  private record Session(NodeId client, long life) {}

  private record RequestId(Session session, long number) {}

  private record Executed(int op, RequestId id) implements Fact {}

  private record Rejected(int op, RequestId id) implements Fact {}

  private record AlreadyExecuted(int op, RequestId id) implements Fact {}

  private record Applied(String key, RequestId id) implements Fact {}

  private final Recording recording = new Recording();

  @BeforeEach
  void start() {
    event(EventKind.START, N1);
  }

  private long event(EventKind kind, NodeId node) {
    long event = recording.events() + 1;
    recording.handled(event, event, kind, node, null, TypeName.of("tick"), null, 0, 0);
    return event;
  }

  private void report(NodeId node, Fact... facts) {
    long event = event(EventKind.TIMER, node);
    for (Fact fact : facts) {
      recording.reported(new Reported(event, event, node, fact));
    }
  }

  /** Returns the headline of a violation in the last event that is about this fact. */
  private String headline(Fact cited) {
    long last = recording.events();
    Account account =
        new Account(SampleRun.typical(), recording, List.of(N1, N2), List.of(), Optional.empty());
    Criterion criterion =
        new Criterion(List.of(last), List.of(), List.of(cited), List.of(), 0, last);
    return new CausalSlice(account, criterion, CausalSlice.MAX_SENTENCES)
        .headline(new Violation("check", "wrong", last, last, List.of(), Optional.empty()));
  }

  @Test
  void aRequestThatOneNodeExecutesAtTwoPositionsIsAppliedTwice() {
    report(N1, new Executed(1, ID));
    report(N1, new Executed(2, ID));

    assertThat(headline(new Rejected(0, ID))).isEqualTo(TWICE);
  }

  @Test
  void twoReplicasMayEachExecuteARequest() {
    report(N1, new Executed(1, ID));
    report(N2, new Executed(2, ID));

    assertThat(headline(new Executed(2, ID))).isEqualTo("wrong");
  }

  @Test
  void aReplayOfTheLogIsNoSecondApplication() {
    report(N1, new Executed(1, ID));
    event(EventKind.START, N1);
    report(N1, new Executed(1, ID));

    assertThat(headline(new Executed(1, ID))).isEqualTo("wrong");
  }

  @Test
  void afterARestartOnlyTheCitedFactIsASecondApplication() {
    report(N1, new Executed(1, ID));
    event(EventKind.START, N1);
    report(N1, new Executed(2, ID));

    assertThat(headline(new Rejected(0, ID))).isEqualTo("wrong");
    assertThat(headline(new Executed(2, ID))).isEqualTo(TWICE);
  }

  @Test
  void aRecognisedRetryIsNoApplication() {
    report(N1, new AlreadyExecuted(1, ID));
    report(N1, new AlreadyExecuted(2, ID));

    assertThat(headline(new Rejected(0, ID))).isEqualTo("wrong");
  }

  @Test
  void theKeysOfOneTransactionAreOneApplication() {
    report(N1, new Applied("k1", ID), new Applied("k2", ID));

    assertThat(headline(new Rejected(0, ID))).isEqualTo("wrong");
  }

  @Test
  void oneBatchMayHaveARequestAtTwoPositions() {
    report(N1, new Executed(1, ID), new Executed(2, ID));

    assertThat(headline(new Rejected(0, ID))).isEqualTo(TWICE);
  }

  @Test
  void otherRepeatedFactsAreNoApplications() {
    report(N1, new Rejected(1, ID));
    report(N1, new Rejected(2, ID));

    assertThat(headline(new Rejected(2, ID))).isEqualTo("wrong");
  }
}
