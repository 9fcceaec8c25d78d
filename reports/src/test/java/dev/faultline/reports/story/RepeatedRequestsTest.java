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

/** An explanation says what a node reported twice about a request, and claims no more. */
class RepeatedRequestsTest {
  private static final long MILLISECOND = 1_000_000;
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final RequestId ID = new RequestId(new Session(NodeId.of("c1"), 7), 3);

  private record Session(NodeId client, long life) {}

  private record RequestId(Session session, long number) {}

  private record Executed(int op, RequestId id) implements Fact {}

  private record Rejected(int op, RequestId id) implements Fact {}

  private record Applied(String key, RequestId id) implements Fact {}

  private final Recording recording = new Recording();

  @BeforeEach
  void start() {
    event(EventKind.START, N1);
  }

  private long event(EventKind kind, NodeId node) {
    long event = recording.events() + 1;
    recording.handled(
        event, event * MILLISECOND, kind, node, null, TypeName.of("tick"), null, 0, 0);
    return event;
  }

  private void report(NodeId node, Fact... facts) {
    long event = event(EventKind.TIMER, node);
    for (Fact fact : facts) {
      recording.reported(new Reported(event, event * MILLISECOND, node, fact));
    }
  }

  /** Returns the context of a violation in the last event that cites this fact. */
  private SliceContext citing(Fact cited) {
    long last = recording.events();
    ExplanationInput account =
        new ExplanationInput(
            SampleRun.typical(),
            recording,
            List.of(N1, N2),
            List.of(),
            Optional.empty(),
            false,
            List.of(),
            Optional.empty());
    return SliceContext.of(
        account,
        new Criterion(List.of(last), List.of(), List.of(cited), List.of(), 0, last * MILLISECOND));
  }

  private FactDescriber describer(Fact cited) {
    return new FactDescriber(citing(cited), new ContentFormatter(part -> false));
  }

  private String headline(Fact cited) {
    return describer(cited)
        .headline(new Violation("check", "wrong", 0, 0, List.of(), Optional.empty()));
  }

  private String lastFact(Fact cited) {
    return describer(cited).words(recording.facts().getLast());
  }

  @Test
  void aSecondFactAboutARequestRefersToTheFirst() {
    report(N1, new Executed(1, ID));
    report(N1, new Executed(2, ID));

    assertThat(lastFact(new Executed(2, ID)))
        .isEqualTo(
            "executed (op 2, id c1#3), having already reported Executed for c1#3 at 0.002 s");
    assertThat(headline(new Executed(2, ID)))
        .isEqualTo("wrong; n1 had already reported Executed for c1#3 at 0.002 s");
  }

  /** The node may report each entry of its log before it skips a duplicate. */
  @Test
  void aRepetitionThatTheViolationDoesNotCiteStaysOutOfTheHeadline() {
    report(N1, new Executed(1, ID));
    report(N1, new Executed(2, ID));

    assertThat(lastFact(new Rejected(0, ID))).contains("having already reported Executed");
    assertThat(headline(new Rejected(0, ID))).isEqualTo("wrong");
  }

  @Test
  void twoReplicasMayEachExecuteARequest() {
    report(N1, new Executed(1, ID));
    report(N2, new Executed(2, ID));

    assertThat(citing(new Executed(2, ID)).repeatedRequests().isEmpty()).isTrue();
  }

  @Test
  void aReplayOfTheLogIsNoRepetition() {
    report(N1, new Executed(1, ID));
    event(EventKind.START, N1);
    report(N1, new Executed(1, ID));

    assertThat(citing(new Executed(1, ID)).repeatedRequests().isEmpty()).isTrue();
  }

  @Test
  void afterARestartOnlyTheCitedFactIsARepetition() {
    report(N1, new Executed(1, ID));
    event(EventKind.START, N1);
    report(N1, new Executed(2, ID));

    assertThat(lastFact(new Rejected(0, ID))).isEqualTo("executed (op 2, id c1#3)");
    assertThat(headline(new Executed(2, ID))).contains("had already reported Executed");
  }

  @Test
  void theKeysOfOneTransactionAreNoRepetition() {
    report(N1, new Applied("k1", ID), new Applied("k2", ID));

    assertThat(citing(new Rejected(0, ID)).repeatedRequests().isEmpty()).isTrue();
  }

  /** The numbers may be two positions in a log, or two keys of a transaction. */
  @Test
  void factsOfOneEventThatDifferInANumberRaiseItsRankButGetNoRemark() {
    report(N1, new Executed(1, ID), new Executed(2, ID));

    assertThat(citing(new Rejected(0, ID)).repeatedRequests().isEmpty()).isFalse();
    assertThat(lastFact(new Executed(2, ID))).isEqualTo("executed (op 2, id c1#3)");
    assertThat(headline(new Executed(2, ID))).isEqualTo("wrong");
  }
}
