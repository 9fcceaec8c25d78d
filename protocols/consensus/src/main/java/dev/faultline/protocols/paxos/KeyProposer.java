package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.NodeId;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The proposer's algorithm for one key (Paxos Made Simple, section 2.2). It retries with higher
 * ballots until a value is decided or no client has asked for a while.
 */
final class KeyProposer {
  private final Context<?> context;
  private final PaxosRules rules;
  private final QuorumSystem quorums;
  private final ProposerBackoff pace;
  private final Storage storage;
  private final PaxosTransport wires;
  private final String key;

  /** The value of the first client request, proposed if no promise reports an accepted value. */
  private final String ownValue;

  private final Set<WaitingClient> waiting = new LinkedHashSet<>();
  private final Timer timer;
  private long lastRequestAt;
  private long round;
  private int refusals;
  private int timeouts;
  private @Nullable Ballot ballot;
  private boolean preparing;
  private Votes promises;
  private Optional<Proposal> highestAccepted = Optional.empty();

  private record WaitingClient(NodeId client, String value) {}

  KeyProposer(
      Context<?> context,
      PaxosRules rules,
      QuorumSystem quorums,
      ProposerBackoff pace,
      Storage storage,
      PaxosTransport wires,
      ClientRequest first) {
    this.context = context;
    this.rules = rules;
    this.quorums = quorums;
    this.pace = pace;
    this.storage = storage;
    this.wires = wires;
    this.key = first.key();
    this.ownValue = first.value();
    this.promises = new Votes(quorums, Phase.PREPARE);
    this.timer = context.timer("ballot for " + key, this::onTimer);
  }

  /** Adds a waiting client, and starts a ballot unless one is in progress. */
  void ask(NodeId client, String value) {
    waiting.add(new WaitingClient(client, value));
    lastRequestAt = context.nanoTime();
    if (!timer.isRunning()) {
      prepare();
    }
  }

  private void onTimer() {
    if (ballot != null) {
      wires.silent(key);
      timeouts++;
    }
    if (hasRecentRequest()) {
      prepare();
    }
  }

  /**
   * Returns whether a client asked within the maximum timeout. If not, the proposer abandons the
   * key, which is always safe (section 2.2): its clients have failed over, and endless retries
   * would overload a cluster that has no quorum.
   */
  private boolean hasRecentRequest() {
    return context.nanoTime() - lastRequestAt < pace.longestTimeout().toNanos();
  }

  /** Phase 1a: starts a new ballot. */
  private void prepare() {
    round++;
    Ballot next = rules.ballot(round, context.self(), storage.incarnation());
    ballot = next;
    preparing = true;
    promises = new Votes(quorums, Phase.PREPARE);
    highestAccepted = Optional.empty();
    context.report(new BallotStarted(key, next));
    wires.ask(new Prepare(key, next));
    timer.restart(pace.timeoutAfter(timeouts));
  }

  void receive(NodeId acceptor, Promise promise) {
    Ballot current = ballot;
    if (!preparing || current == null || !rules.countsPromise(promise.ballot(), current)) {
      return;
    }
    highestAccepted = rules.higher(highestAccepted, promise.accepted());
    promises.add(acceptor);
    if (rules.decide(promises)) {
      preparing = false;
      issue(new Proposal(current, rules.valueToIssue(highestAccepted, ownValue)));
    }
  }

  /** Phase 2a: asks the acceptors to accept a proposal. */
  private void issue(Proposal proposal) {
    context.report(new Issued(key, proposal));
    wires.ask(new Accept(key, proposal));
    timer.restart(pace.timeoutAfter(timeouts));
  }

  /**
   * Handles a refusal: backs off in favor of the competing proposer, and makes the next ballot
   * higher than the competitor's.
   */
  void receive(Refused refused) {
    round = Math.max(round, refused.promised().round());
    if (refused.ballot().equals(ballot)) {
      ballot = null;
      preparing = false;
      timer.restart(rules.backOff(pace.backOff(), refusals, context.random().nextLong()));
      refusals++;
    }
  }

  void end(String decided) {
    timer.cancel();
    for (WaitingClient one : waiting) {
      wires.answer(one.client(), new Answer(key, one.value(), decided));
    }
  }
}
