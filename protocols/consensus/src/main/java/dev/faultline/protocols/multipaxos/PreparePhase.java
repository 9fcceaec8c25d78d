package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Member;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Phase 1 of a proposer, run once for all slots that it does not know to be chosen (Paxos Made
 * Simple, section 3).
 *
 * <p>The phase continues while the server leads: when a new configuration is chosen, the leader
 * needs promises from its voters before it proposes for their slots.
 */
final class PreparePhase {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final Learner learner;
  private final Set<Member> asked = new LinkedHashSet<>();

  /** For each member that promised, the last slot that it then knew to be chosen. */
  private final Map<Member, Long> promised = new LinkedHashMap<>();

  private final NavigableMap<Long, Acceptance> accepted = new TreeMap<>();

  private Ballot handedOver = Ballot.NONE;

  /** The last quorum that was found, which holds for later slots and with more promises too. */
  private @Nullable KnownQuorum known;

  private record KnownQuorum(Electorate electorate, long fromSlot) {}

  PreparePhase(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      Learner learner) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.learner = learner;
  }

  void reset() {
    asked.clear();
    promised.clear();
    accepted.clear();
    known = null;
  }

  /**
   * Starts phase 1 for a new ballot, which this server has already promised durably.
   *
   * @param transferredBy the ballot of the leader that is transferring, or {@link Ballot#NONE}
   */
  void begin(Ballot ballot, Ballot transferredBy) {
    handedOver = transferredBy;
    context.report(new MultiPaxosFact.Promised(storage.disk(), ballot));
    promised.put(state.member(), storage.slots().chosen());
    for (InSlot held : storage.slots().heldFrom(firstSlot())) {
      accepted.put(held.slot(), held.acceptance());
    }
    learner.resetRemoteChosen();
    askOthers();
  }

  /** Sends one prepare request to each voter of every configuration that lacks a quorum. */
  void askOthers() {
    for (Electorate electorate : configurations.from(firstSlot())) {
      if (!hasQuorum(electorate, firstSlot())) {
        electorate.configuration().voters().forEach(this::ask);
      }
    }
  }

  private void ask(Member member) {
    if (!promised.containsKey(member) && asked.add(member)) {
      context.send(
          member.server(), new Prepare(member.disk(), state.ballot(), firstSlot(), handedOver));
    }
  }

  /** Resends the prepare requests that have not been answered. */
  void askAgain() {
    asked.retainAll(promised.keySet());
    askOthers();
  }

  void receive(Member acceptor, Promise promise) {
    learner.learnValues(promise.firstSlot(), promise.learned());
    learner.catchUpWith(acceptor.server(), promise.chosen());
    for (InSlot each : promise.accepted()) {
      accepted.merge(each.slot(), each.acceptance(), rules::higher);
    }
    promised.merge(acceptor, promise.chosen(), Math::min);
    askOthers();
  }

  boolean hasQuorumFor(long slot) {
    return hasQuorum(configurations.at(slot), slot);
  }

  /**
   * Returns whether the promises form a quorum for a slot. A promise does not count if its acceptor
   * knew the slot to be chosen; this server must then learn the value instead.
   */
  private boolean hasQuorum(Electorate electorate, long slot) {
    if (known != null && known.electorate() == electorate && known.fromSlot() <= slot) {
      return true;
    }
    Tally tally = electorate.tally(Phase.PREPARE);
    promised.forEach((member, chosen) -> {
      if (rules.tellsAccepted(chosen, slot)) {
        tally.add(member);
      }
    });
    if (!rules.decide(tally)) {
      return false;
    }
    known = new KnownQuorum(electorate, slot);
    return true;
  }

  /** Returns whether a quorum has promised for the first slot not known to be chosen. */
  boolean isComplete() {
    return hasQuorumFor(firstSlot());
  }

  /** Returns the last slot for which any promise reported an acceptance. */
  long lastAccepted() {
    return accepted.isEmpty() ? storage.slots().chosen() : accepted.lastKey();
  }

  /** Returns, for each slot, the reported acceptance with the highest ballot. */
  NavigableMap<Long, Acceptance> accepted() {
    return Collections.unmodifiableNavigableMap(accepted);
  }

  private long firstSlot() {
    return storage.slots().chosen() + 1;
  }
}
