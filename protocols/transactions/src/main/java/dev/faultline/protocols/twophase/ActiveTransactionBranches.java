package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimers;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.LockWaitQueue;
import dev.faultline.protocols.transactions.commitment.ParticipantState;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.About;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A participant's part of the execution phase: the transactions whose steps it runs, until they
 * prepare. A transaction locks all its keys at this server before its first step here. This state
 * is volatile, and the participant may still abort on its own, which it does after the transaction
 * timeout.
 */
final class ActiveTransactionBranches {
  private final Context<TwoPhaseMessage> context;
  private final WorkflowTransactionMapper workflow;
  private final ParticipantState state;
  private final LockWaitQueue<About> locks;
  private final StepTimers<Work> work;
  private final TimerQueue<Txid> expiries;

  /** Never iterated. */
  private final Map<Txid, Active> active = new HashMap<>();

  /** Makes {@link #refusesByShare} differ between seeds; drawn at its first use. */
  private OptionalLong salt = OptionalLong.empty();

  private record Work(Active branch, String step) {}

  private static final class Active {
    private final Txid id;
    private final Txid age;
    private final NodeId coordinator;
    private final List<Item> items;
    private final List<String> requested = new ArrayList<>();

    /** The response for each step that has ended; never iterated. */
    private final Map<String, StepEnded> responses = new HashMap<>();

    private final List<Item> executed = new ArrayList<>();
    private boolean locked;

    Active(Txid id, Txid age, NodeId coordinator, List<Item> items) {
      this.id = id;
      this.age = age;
      this.coordinator = coordinator;
      this.items = items;
    }
  }

  /**
   * @param locks calls {@link #onLocked} or {@link #rollBack} for each request that is added here
   * @param onExpiry rolls back a transaction that was not prepared in time
   */
  ActiveTransactionBranches(
      Context<TwoPhaseMessage> context,
      WorkflowTransactionMapper workflow,
      ParticipantState state,
      LockWaitQueue<About> locks,
      Consumer<Txid> onExpiry) {
    this.context = context;
    this.workflow = workflow;
    this.state = state;
    this.locks = locks;
    this.work = new StepTimers<>(context, this::finish);
    this.expiries = new TimerQueue<>(context, "transaction timeout", onExpiry);
  }

  /** Executes a step once its transaction has the locks. A retry gets the same response. */
  void execute(NodeId coordinator, ExecuteStep request) {
    Txid id = request.id();
    Active branch = active.get(id);
    if (branch == null) {
      branch = new Active(id, request.age(), coordinator, request.items());
      branch.requested.add(request.step());
      active.put(id, branch);
      expiries.set(id, workflow.transactionTimeout());
      locks.queueUp(id, request.age(), Item.Take.withKeys(request.items()), request);
      if (locks.isWaiting(id)) {
        context.report(new LockFact.Waits(id));
      }
    } else if (!branch.requested.contains(request.step())) {
      branch.requested.add(request.step());
      if (branch.locked) {
        start(branch, request.step());
      }
    } else if (branch.responses.containsKey(request.step())) {
      context.send(branch.coordinator, branch.responses.get(request.step()));
    }
  }

  void onLocked(Txid id) {
    Active branch = Objects.requireNonNull(active.get(id));
    branch.locked = true;
    if (!Item.Take.withKeys(branch.items).isEmpty()) {
      context.report(new LockFact.Acquired(id));
    }
    branch.requested.forEach(step -> start(branch, step));
  }

  private void start(Active branch, String step) {
    Work started = new Work(branch, step);
    Step planned = workflow.plan().step(step);
    if (planned.duration().isPresent()) {
      work.start(started, planned);
    } else {
      finish(started);
    }
  }

  private void finish(Work done) {
    Active branch = done.branch();
    List<Item> executed = new ArrayList<>(branch.executed);
    branch.items.stream()
        .filter(item -> WorkflowTransactionMapper.stepOf(item).equals(done.step()))
        .forEach(executed::add);
    boolean refused =
        refusesByShare(branch.age, done.step())
            || Branch.of(
                    branch.id, branch.id, Item.Take.withKeys(executed), List.of(), state::value)
                .isEmpty();
    if (!refused) {
      branch.executed.add(executed.getLast());
    }
    StepEnded response = new StepEnded(branch.id, done.step(), refused);
    branch.responses.put(done.step(), response);
    context.send(branch.coordinator, response);
  }

  /**
   * Decides alike for all attempts of an order, which have the same age. A draw for each attempt
   * would refuse more orders than the step's share once lock conflicts cause retries.
   */
  private boolean refusesByShare(Txid age, String step) {
    Optional<Share> share = workflow.plan().step(step).refuses();
    if (share.isEmpty()) {
      return false;
    }
    if (salt.isEmpty()) {
      salt = OptionalLong.of(context.random().nextLong());
    }
    long order = Hash.combine(Hash.combine(salt.getAsLong(), age.life()), age.number());
    return RandomValues.unit(Hash.mix(Hash.combine(order, Hash.of(step)))) < share.get().value();
  }

  /**
   * Hands a transaction over to the prepare phase, with its locks. Returns false if a crash or the
   * transaction timeout has lost some of its steps.
   */
  boolean complete(Txid id) {
    Active branch = active.get(id);
    if (branch == null || branch.executed.size() < branch.items.size()) {
      return false;
    }
    active.remove(id);
    expiries.cancel(id);
    return true;
  }

  /** Drops a transaction, if it is in this phase. The caller releases its locks. */
  void rollBack(Txid id) {
    Active branch = active.remove(id);
    if (branch != null) {
      expiries.cancel(id);
      branch.requested.forEach(step -> work.cancel(new Work(branch, step)));
      context.report(new LockFact.Released(id));
    }
  }
}
