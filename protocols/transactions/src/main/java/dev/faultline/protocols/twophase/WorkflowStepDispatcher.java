package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.client.RequestRetrier;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The coordinator's part of the execution phase, which precedes the votes: it requests the steps of
 * each transaction in the order of the workflow, and resends a request until its step ends.
 */
final class WorkflowStepDispatcher {
  private final Context<TwoPhaseMessage> context;
  private final WorkflowTransactionMapper workflow;
  private final Listener listener;
  private final RequestRetrier<Call> calls;
  private final TimerQueue<Call> timeouts;

  /** The transactions in this phase; never iterated. */
  private final Map<Txid, Execution> running = new HashMap<>();

  interface Listener {
    void onAllExecuted(Txid id);

    /**
     * @param timedOut false if the step refused
     */
    void onFailed(Txid id, String step, boolean timedOut);
  }

  private record Call(Txid id, String step) {}

  private record Execution(
      Txid age, SortedMap<NodeId, List<Item>> parts, List<String> done, SortedSet<NodeId> asked) {}

  /**
   * @param resend how long a request stays unanswered before it is resent
   */
  WorkflowStepDispatcher(
      Context<TwoPhaseMessage> context,
      WorkflowTransactionMapper workflow,
      Duration resend,
      Listener listener) {
    this.context = context;
    this.workflow = workflow;
    this.listener = listener;
    this.calls =
        new RequestRetrier<>(context, "step retry", new DurationRange(resend, resend), this::send);
    this.timeouts = new TimerQueue<>(context, "time limit", this::onTimeout);
  }

  /** Starts the first steps of a transaction, and returns the steps of each participant. */
  SortedMap<NodeId, List<Item>> begin(Txid id, Txid age, List<Item> steps) {
    Execution execution =
        new Execution(age, workflow.split(steps), new ArrayList<>(), new TreeSet<>());
    running.put(id, execution);
    advance(id, execution);
    return execution.parts();
  }

  private void advance(Txid id, Execution execution) {
    for (Step step : workflow.plan().ready(execution.done())) {
      Call call = new Call(id, step.name());
      if (!calls.isAsking(call)) {
        timeouts.set(call, workflow.plan().limit(step, workflow.stepTimeout()));
        calls.ask(call);
      }
    }
  }

  private void send(Call call) {
    Execution execution = Objects.requireNonNull(running.get(call.id()));
    NodeId server = workflow.serverOf(call.step());
    execution.asked().add(server);
    List<Item> part = Objects.requireNonNull(execution.parts().get(server));
    context.send(server, new ExecuteStep(call.id(), execution.age(), call.step(), part));
  }

  void onEnded(StepEnded ended) {
    Txid id = ended.id();
    Call call = new Call(id, ended.step());
    Execution execution = running.get(id);
    if (execution == null || !calls.isAsking(call)) {
      return;
    }
    calls.stop(call);
    timeouts.cancel(call);
    if (ended.refused()) {
      listener.onFailed(id, ended.step(), /* timedOut= */ false);
      return;
    }
    execution.done().add(ended.step());
    if (execution.done().size() == workflow.plan().steps().size()) {
      running.remove(id);
      listener.onAllExecuted(id);
    } else {
      advance(id, execution);
    }
  }

  private void onTimeout(Call call) {
    context.report(new StepTimedOut(call.id(), call.step()));
    listener.onFailed(call.id(), call.step(), /* timedOut= */ true);
  }

  /**
   * Ends the phase for a transaction that aborts. Returns the participants that were asked for a
   * step; empty if the transaction is not in this phase.
   */
  Optional<List<NodeId>> abort(Txid id) {
    for (Step step : workflow.plan().steps()) {
      Call call = new Call(id, step.name());
      calls.giveUp(call);
      timeouts.cancel(call);
    }
    return Optional.ofNullable(running.remove(id)).map(execution -> List.copyOf(execution.asked()));
  }
}
