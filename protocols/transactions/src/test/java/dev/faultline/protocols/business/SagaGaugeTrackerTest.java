package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.FakeContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class SagaGaugeTrackerTest {
  private static final Txid A = new Txid(1, 1);
  private static final Txid B = new Txid(1, 2);

  private final FakeContext<Object> context = new FakeContext<>("n1");
  private final SagaGaugeTracker tracker =
      new SagaGaugeTracker(context, TestWorkflows.plan(WorkflowDefinition.STEPS));

  private List<String> changes(Runnable action) {
    context.facts().clear();
    action.run();
    return context.facts().stream()
        .map(Count.class::cast)
        .map(count -> count.level() + " " + count.value())
        .toList();
  }

  @Test
  void anOrderIsHalfDoneWhileItHasTakenSomeButNotAllResources() {
    assertThat(changes(tracker::begin))
        .containsExactly("inFlight 0", "completing 0", "compensating 0", "halfDone 0");
    assertThat(changes(tracker::begin)).isEmpty();
    assertThat(changes(() -> tracker.forward(A, List.of("open")))).containsOnly("inFlight 1");
    assertThat(changes(() -> tracker.forward(A, List.of("open", "charge"))))
        .containsOnly("halfDone 1");
    assertThat(changes(() -> tracker.forward(A, List.of("open", "charge", "reserve"))))
        .containsOnly("halfDone 0");
    assertThat(changes(() -> tracker.forward(A, List.of("open", "charge", "reserve", "ship"))))
        .containsOnly("inFlight 0", "completing 1");
    assertThat(changes(() -> tracker.over(A))).containsOnly("completing 0");
  }

  @Test
  void aFailedOrderIsHalfDoneUntilItHasReturnedAllResources() {
    assertThat(changes(() -> tracker.backward(A, List.of("open", "charge", "reserve"))))
        .containsOnly("compensating 1", "halfDone 1");
    assertThat(changes(() -> tracker.backward(B, List.of("open")))).containsOnly("compensating 2");
    assertThat(changes(() -> tracker.backward(A, List.of("open")))).containsOnly("halfDone 0");
  }
}
