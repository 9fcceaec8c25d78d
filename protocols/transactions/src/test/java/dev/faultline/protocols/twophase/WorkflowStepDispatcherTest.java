package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Open, charge, reserve, ship and close, with one server for each service. */
class WorkflowStepDispatcherTest implements WorkflowStepDispatcher.Listener {
  private static final Txid ID = new Txid(1, 1);
  private static final List<NodeId> SERVERS =
      Stream.of("n2", "n3", "n4", "n5").map(NodeId::of).toList();

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n1");
  private final WorkflowTransactionMapper workflow =
      WorkflowTransactionMapper.of(
              ConfigOverrides.with(
                  TwoPhaseConfig.DEFAULT, "steps", Optional.of(WorkflowDefinition.STEPS)),
              SERVERS)
          .orElseThrow();
  private final WorkflowStepDispatcher dispatcher =
      new WorkflowStepDispatcher(context, workflow, Duration.ofMillis(600), this);
  private final List<String> heard = new ArrayList<>();

  @Override
  public void onAllExecuted(Txid id) {
    heard.add("all executed");
  }

  @Override
  public void onFailed(Txid id, String step, boolean timedOut) {
    heard.add(step + (timedOut ? " timed out" : " refused"));
  }

  @BeforeEach
  void begin() {
    dispatcher.begin(ID, ID, workflow.items(new Order("ann", "x")));
  }

  private List<String> requestedWithin(long millis) {
    context.runFor(Duration.ofMillis(millis));
    return context.takeSent().stream().map(sent -> ((ExecuteStep) sent.message()).step()).toList();
  }

  @Test
  void eachStepIsRequestedOnceAfterItsPredecessorDespiteDuplicateResponses() {
    for (Step step : WorkflowDefinition.STEPS) {
      assertThat(requestedWithin(500)).containsExactly(step.name());
      dispatcher.onEnded(new StepEnded(ID, step.name(), false));
      dispatcher.onEnded(new StepEnded(ID, step.name(), false));
    }

    assertThat(requestedWithin(5000)).isEmpty();
    assertThat(heard).containsExactly("all executed");
    assertThat(dispatcher.abort(ID)).isEmpty();
  }

  @Test
  void aSilentStepIsResentAndThenTimesOut() {
    assertThat(requestedWithin(1000)).containsExactly("open", "open");
    assertThat(heard).containsExactly("open timed out");
    assertThat(context.facts()).containsExactly(new StepTimedOut(ID, "open"));
  }

  @Test
  void anAbortConcernsOnlyTheServersThatWereAskedAndEndsAllTimers() {
    dispatcher.onEnded(new StepEnded(ID, "open", false));

    assertThat(dispatcher.abort(ID)).contains(SERVERS.subList(0, 2));
    assertThat(requestedWithin(5000)).containsExactly("open", "charge");
    assertThat(heard).isEmpty();
  }
}
