package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of phase 2: it proposes a value for each slot in turn and counts the
 * acceptances (Paxos Made Simple, section 3).
 */
final class Leader {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final PreparePhase phaseOne;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Replication replication;
  private final Runnable onProgress;

  /** Commands that wait for a slot. It is a set, so that client retries are deduplicated. */
  private final Set<Command> queue = new LinkedHashSet<>();

  /** The slots that this leader has proposed but not yet learned to be chosen, in order. */
  private final Deque<InFlightSlot> inFlight = new ArrayDeque<>();

  private long next = 1;

  private record InFlightSlot(long slot, Tally tally) {}

  Leader(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      PreparePhase phaseOne,
      Acceptor acceptor,
      Learner learner,
      Replication replication,
      Runnable onProgress) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.phaseOne = phaseOne;
    this.acceptor = acceptor;
    this.learner = learner;
    this.replication = replication;
    this.onProgress = onProgress;
  }

  /** Starts leading at the first slot that is not known to be chosen. */
  void start() {
    queue.clear();
    inFlight.clear();
    next = storage.slots().chosen() + 1;
    replication.start();
    proceed();
  }

  /** Stops leading and returns the commands that are not known to be chosen. */
  List<Command> stop() {
    replication.stop();
    SlotLog slots = storage.slots();
    List<Command> unfinished = new ArrayList<>();
    for (long slot = slots.chosen() + 1; slot < next; slot++) {
      Acceptance held = slots.at(slot);
      if (held != null) {
        unfinished.add(held.value());
      }
    }
    unfinished.addAll(queue);
    queue.clear();
    return unfinished;
  }

  void propose(Command value) {
    queue.add(value);
    proceed();
  }

  boolean isWaiting(Command value) {
    return queue.contains(value);
  }

  /** Returns whether a configuration is queued, or proposed but not known to be chosen. */
  boolean hasOpenConfiguration() {
    long first = storage.slots().chosen() + 1;
    return queue.stream().anyMatch(Configuration.class::isInstance)
        || phaseOne.accepted().tailMap(first).values().stream().anyMatch(Leader::reconfigures)
        || storage.slots().heldFrom(first).stream()
            .anyMatch(held -> reconfigures(held.acceptance()));
  }

  private static boolean reconfigures(Acceptance acceptance) {
    return acceptance.value() instanceof Configuration;
  }

  /**
   * Returns whether this leader has executed every write that an earlier leader may have
   * acknowledged. During a reconfiguration it first needs promises from the next slot's voters, to
   * learn which values they chose.
   */
  boolean hasExecutedEarlierWrites() {
    return phaseOne.isComplete()
        && rules.knowsAcknowledged(storage.slots().chosen(), phaseOne.lastAccepted());
  }

  /**
   * Proposes as many slots as the window allows. Call when a slot is chosen or a promise arrives.
   */
  void proceed() {
    dropLearnedSlots();
    phaseOne.askOthers();
    next = rules.nextSlot(next, phaseOne.accepted());
    List<Command> values = new ArrayList<>();
    Command value = valueFor(next);
    while (value != null) {
      values.add(value);
      value = valueFor(next + values.size());
    }
    if (!values.isEmpty()) {
      propose(values);
      proceed();
    }
  }

  private @Nullable Command valueFor(long slot) {
    if (!mayProposeFor(slot)) {
      return null;
    }
    if (slot <= phaseOne.lastAccepted()) {
      Acceptance accepted = phaseOne.accepted().get(slot);
      return rules.valueToPropose(accepted);
    }
    Command queued = nextInQueue();
    return queued == null && slot < configurations.newestFrom() ? new Command.NoOp() : queued;
  }

  private @Nullable Command nextInQueue() {
    Iterator<Command> first = queue.iterator();
    if (!first.hasNext()) {
      return null;
    }
    Command queued = first.next();
    first.remove();
    return queued;
  }

  /** Returns whether the slot's configuration is known and a quorum of it has promised. */
  private boolean mayProposeFor(long slot) {
    return rules.isWithinWindow(slot, storage.slots().chosen(), configurations.window())
        && slot == rules.nextSlot(slot, phaseOne.accepted())
        && phaseOne.hasQuorumFor(slot);
  }

  private void propose(List<Command> values) {
    Ballot ballot = state.ballot();
    long first = next;
    for (Command value : values) {
      inFlight.add(new InFlightSlot(next, configurations.at(next).tally(Phase.ACCEPT)));
      context.report(new Proposed(next, ballot, value));
      next++;
    }
    acceptor.accept(
        ballot, new SlotBatch(first, values), () -> countOwn(ballot, first, values.size()));
    replication.sendNew();
  }

  /**
   * Counts the leader's own acceptance of a batch, like that of any follower, once it is durable.
   */
  private void countOwn(Ballot ballot, long first, int count) {
    if (state.leadsUnder(ballot)) {
      count(state.member(), first, count);
    }
  }

  void receive(Member from, Accepted answer) {
    if (rules.counts(answer.ballot(), state.ballot())) {
      learner.catchUpWith(from.server(), answer.chosen());
      replication.receive(from, answer);
      count(from, answer.firstSlot(), answer.count());
      replication.sendNewAfterAnswer(from);
    }
  }

  private void count(Member acceptor, long first, int count) {
    for (InFlightSlot each : inFlight) {
      boolean isInBatch = each.slot() >= first && each.slot() < first + count;
      if (isInBatch && !rules.decide(each.tally())) {
        each.tally().add(acceptor);
        if (rules.decide(each.tally())) {
          reportChosen(each.slot());
        }
      }
    }
    learn();
  }

  private void reportChosen(long slot) {
    Acceptance held = storage.slots().at(slot);
    if (held != null) {
      context.report(new Chosen(slot, state.ballot(), held.value()));
    }
  }

  private void learn() {
    dropLearnedSlots();
    while (isNextChosen()) {
      inFlight.removeFirst();
      learner.chosenNext();
    }
    proceed();
    onProgress.run();
  }

  private boolean isNextChosen() {
    InFlightSlot first = inFlight.peekFirst();
    return first != null
        && first.slot() == storage.slots().chosen() + 1
        && rules.decide(first.tally());
  }

  /** Stops counting acceptances for slots whose chosen values arrived from another server. */
  private void dropLearnedSlots() {
    long chosen = storage.slots().chosen();
    while (!inFlight.isEmpty() && inFlight.getFirst().slot() <= chosen) {
      inFlight.removeFirst();
    }
    next = Math.max(next, chosen + 1);
  }
}
