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
 * A proposer's work on one key, ballot after ballot, until a value is decided: the proposer's
 * algorithm of section 2.2. It rests while no quorum answers and no client asks.
 */
final class Attempt {
  private final Context<?> context;
  private final PaxosRules rules;
  private final QuorumSystem quorums;
  private final Pace pace;
  private final Storage storage;
  private final Wires wires;
  private final String key;

  /** What this proposer wants: the value of the first client that asked. */
  private final String own;

  private final Set<Waiting> waiting = new LinkedHashSet<>();
  private final Timer timer;
  private long askedAt;
  private long round;
  private int refusals;
  private int silences;
  private @Nullable Ballot ballot;
  private boolean preparing;
  private Votes promises;
  private Optional<Proposal> highestAccepted = Optional.empty();

  /** A client, and the value that it proposed. */
  private record Waiting(NodeId client, String value) {}

  Attempt(
      Context<?> context,
      PaxosRules rules,
      QuorumSystem quorums,
      Pace pace,
      Storage storage,
      Wires wires,
      ClientRequest first) {
    this.context = context;
    this.rules = rules;
    this.quorums = quorums;
    this.pace = pace;
    this.storage = storage;
    this.wires = wires;
    this.key = first.key();
    this.own = first.value();
    this.promises = new Votes(quorums, Phase.PREPARE);
    this.timer = context.timer("ballot for " + key, this::elapsed);
  }

  /** A client wants a decision; unless a ballot is under way, one starts at once. */
  void ask(NodeId client, String value) {
    waiting.add(new Waiting(client, value));
    askedAt = context.nanoTime();
    if (!timer.isRunning()) {
      prepare();
    }
  }

  private void elapsed() {
    if (ballot != null) {
      wires.silent(key);
      silences++;
    }
    if (isWanted()) {
      prepare();
    }
  }

  /**
   * Has a client asked within the longest patience? One that waits for longer has turned to another
   * proposer, and comes back when that one cannot help either. If every proposer went on for every
   * client that ever asked, a system without a quorum would be busier the longer it lasts. A
   * proposal can be abandoned at any time (section 2.2).
   */
  private boolean isWanted() {
    return context.nanoTime() - askedAt < pace.longestPatience().toNanos();
  }

  /** Phase 1a. */
  private void prepare() {
    round++;
    Ballot next = rules.ballot(round, context.self(), storage.life());
    ballot = next;
    preparing = true;
    promises = new Votes(quorums, Phase.PREPARE);
    highestAccepted = Optional.empty();
    context.report(new BallotStarted(key, next));
    wires.ask(new Prepare(key, next));
    timer.restart(pace.patienceAfter(silences));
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
      issue(new Proposal(current, rules.valueToIssue(highestAccepted, own)));
    }
  }

  /** Phase 2a. */
  private void issue(Proposal proposal) {
    context.report(new Issued(key, proposal));
    wires.ask(new Accept(key, proposal));
    timer.restart(pace.patienceAfter(silences));
  }

  /** Another proposer is at work: its ballot goes first, and the next one here tops it. */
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
    for (Waiting one : waiting) {
      wires.answer(one.client(), new Answer(key, one.value(), decided));
    }
  }
}
