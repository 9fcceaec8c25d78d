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

/**
 * A proposer's phase 1, once for all slots that it does not know to be chosen (Simple, section 3).
 *
 * <p>It goes on while the server leads: the members of a configuration that was chosen meanwhile
 * are asked too, before anything is proposed in a slot that they decide on.
 */
final class PhaseOne {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final Learner learner;
  private final Set<Member> asked = new LinkedHashSet<>();

  /** Who promised, and up to which slot they knew what was chosen when they did. */
  private final Map<Member, Long> promised = new LinkedHashMap<>();

  private final NavigableMap<Long, Acceptance> accepted = new TreeMap<>();

  private Ballot handedOver = Ballot.NONE;

  PhaseOne(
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

  /** What was promised for an earlier ballot counts for no later one. */
  void forget() {
    asked.clear();
    promised.clear();
    accepted.clear();
  }

  /**
   * Begins under a new ballot, which this server has promised itself, durably.
   *
   * @param byOrderOf the ballot of the leader that asked for it; {@link Ballot#NONE} for none
   */
  void begin(Ballot ballot, Ballot byOrderOf) {
    handedOver = byOrderOf;
    context.report(new MultiPaxosFact.Promised(storage.disk(), ballot));
    promised.put(state.member(), storage.slots().chosen());
    for (InSlot held : storage.slots().heldFrom(firstSlot())) {
      accepted.put(held.slot(), held.acceptance());
    }
    learner.forgetOthers();
    askOthers();
  }

  /** Asks whoever decides on a slot that has no quorum yet, once. */
  void askOthers() {
    for (Electorate electorate : configurations.from(firstSlot())) {
      if (!supports(electorate, firstSlot())) {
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

  /** Asks once more who was asked and has not answered. */
  void askAgain() {
    asked.retainAll(promised.keySet());
    askOthers();
  }

  /** A promise for this ballot. */
  void receive(Member acceptor, Promise promise) {
    learner.takeOver(promise.firstSlot(), promise.learned());
    learner.catchUpWith(acceptor.server(), promise.chosen());
    for (InSlot each : promise.accepted()) {
      accepted.merge(each.slot(), each.acceptance(), rules::higher);
    }
    promised.merge(acceptor, promise.chosen(), Math::min);
    askOthers();
  }

  /** Do enough of those who decide on a slot promise that no lower ballot decides there? */
  boolean covers(long slot) {
    return supports(configurations.at(slot), slot);
  }

  /**
   * Does a quorum promise, and tell what it accepted in a slot? Whoever knew that the slot is
   * chosen leaves it out of the promise: this server has to learn it from them.
   */
  private boolean supports(Electorate electorate, long slot) {
    Tally tally = electorate.tally(Phase.PREPARE);
    promised.forEach((member, chosen) -> {
      if (rules.tellsAccepted(chosen, slot)) {
        tally.add(member);
      }
    });
    return rules.decide(tally);
  }

  /** May the server lead: does it know what was chosen before, and does a quorum support it? */
  boolean isComplete() {
    return covers(firstSlot());
  }

  /** The last slot in which anybody who promised had accepted something. */
  long lastAccepted() {
    return accepted.isEmpty() ? storage.slots().chosen() : accepted.lastKey();
  }

  /** By slot, what was accepted under the highest ballot by those who promised. */
  NavigableMap<Long, Acceptance> accepted() {
    return Collections.unmodifiableNavigableMap(accepted);
  }

  private long firstSlot() {
    return storage.slots().chosen() + 1;
  }
}
