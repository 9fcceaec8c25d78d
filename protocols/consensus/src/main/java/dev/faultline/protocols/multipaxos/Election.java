package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameCandidate;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Canvass;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Encouraged;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.LeaderSightings;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When a server stands for election: nobody has led for a while (Simple, section 3). With pre-vote
 * it asks first whether a quorum would promise; with pre-vote, check-quorum or leases, nobody helps
 * to replace a leader that it heard within the shortest election timeout (as in Raft: Ongaro's
 * dissertation, sections 9.6 and 6.2).
 */
final class Election {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final DurationRange timeout;
  private final boolean asksFirst;
  private final boolean heedsLeader;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final PhaseOne phaseOne;
  private final LeaderSightings<Ballot> sightings;
  private final Runnable promised;
  private final Timer timer;
  private @Nullable Canvassing canvassing;

  private record Canvassing(Ballot ballot, Tally tally) {}

  /**
   * @param promised called when this server has promised its own ballot
   */
  Election(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      MultiPaxosConfig config,
      Storage storage,
      ServerState state,
      Configurations configurations,
      PhaseOne phaseOne,
      Runnable promised) {
    this.context = context;
    this.rules = rules;
    this.timeout = config.electionTimeout();
    this.asksFirst = rules.asksFirst(config);
    this.heedsLeader = config.elections().heedsLeader();
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.phaseOne = phaseOne;
    this.sightings = new LeaderSightings<>(context, rules.leases(), config.elections().leases());
    this.promised = promised;
    this.timer = context.timer("election timeout", this::stand);
  }

  /** A life begins. */
  void start() {
    sightings.start();
    awaitLeader();
  }

  /** Gives a leader, or a candidate, a new chance to be heard; this server asks nobody now. */
  void awaitLeader() {
    canvassing = null;
    timer.restart(timeout.draw(context.random().nextLong()));
  }

  /** A leader has made itself heard. */
  void hearLeader() {
    sightings.add(state.ballot());
    awaitLeader();
  }

  /** A leader waits for nobody, and whom it asked before does not make it stand once more. */
  void rest() {
    canvassing = null;
    timer.cancel();
  }

  private void stand() {
    awaitLeader();
    if (!state.isVoter()) {
      tellVoters();
    } else if (asksFirst) {
      canvass();
    } else {
      campaign(Ballot.NONE);
    }
  }

  /**
   * Nobody leads, and this server decides on nothing any more: those who do may not know that they
   * do, if the leader that brought them in crashed before it could tell.
   */
  private void tellVoters() {
    long chosen = storage.slots().chosen();
    if (chosen > 0) {
      for (NodeId voter : configurations.newest().servers()) {
        context.send(voter, new Learned(Learned.UNASKED, chosen + 1, List.of(), chosen));
      }
    }
  }

  /** The leader under a ballot wants this server to take over. */
  void standNow(Ballot handedOver) {
    if (state.isVoter() && !ignores(state.self(), handedOver)) {
      awaitLeader();
      campaign(handedOver);
    }
  }

  // As candidate.

  private void canvass() {
    long next = storage.slots().chosen() + 1;
    Ballot ballot = state.next();
    canvassing = new Canvassing(ballot, configurations.at(next).tally(Phase.PREPARE));
    count(canvassing, state.member());
    for (Member member : configurations.at(next).configuration().voters()) {
      if (!member.equals(state.member())) {
        context.send(member.server(), new Canvass(member.disk(), ballot));
      }
    }
  }

  /** A server would promise, or not. */
  void receive(Member voter, Encouraged answer) {
    state.heardOf(answer.promised());
    if (canvassing != null && answer.granted() && answer.ballot().equals(canvassing.ballot())) {
      count(canvassing, voter);
    }
  }

  private void count(Canvassing current, Member voter) {
    current.tally().add(voter);
    if (current.tally().isQuorum()) {
      campaign(Ballot.NONE);
    }
  }

  /**
   * @param handedOver the ballot of the leader that wants it; {@link Ballot#NONE} when none does
   */
  private void campaign(Ballot handedOver) {
    canvassing = null;
    phaseOne.forget();
    Ballot ballot = state.next();
    storage.promise(ballot);
    state.become(Role.CANDIDATE, ballot, null);
    context.report(new BecameCandidate(ballot));
    rules.whenDurable(storage, () -> begin(ballot, handedOver));
  }

  private void begin(Ballot ballot, Ballot handedOver) {
    if (state.standsUnder(ballot)) {
      phaseOne.begin(ballot, handedOver);
      promised.run();
    }
  }

  // As voter.

  /**
   * Is a candidate not even heard, so that its ballot changes nothing?
   *
   * @param vouching the ballot of the leader that wants it; {@link Ballot#NONE} when none does
   */
  boolean ignores(NodeId candidate, Ballot vouching) {
    boolean hearsOther = hearsOtherLeader(candidate, vouching);
    boolean ignored = rules.ignoresCandidate(hearsOther);
    if (hearsOther && !ignored) {
      context.report(new HeededRival(state.ballot(), candidate));
    }
    return ignored;
  }

  /** One that is no member, be it that it was removed and does not know, disturbs no leader. */
  private boolean hearsOtherLeader(NodeId candidate, Ballot vouching) {
    long next = storage.slots().chosen() + 1;
    boolean counts = heedsLeader || !configurations.hasVoterFrom(next, candidate);
    boolean leads = state.leads() && !state.ballot().equals(vouching);
    return counts && (leads || sightings.areRecentOfOthers(vouching));
  }

  /**
   * A candidate that decides on nothing any more, as far as this server knows, may not have learned
   * that: it is told up to where there is something to learn.
   */
  void tellOfRemoval(NodeId candidate) {
    long chosen = storage.slots().chosen();
    if (!configurations.hasVoterFrom(chosen + 1, candidate)) {
      context.send(candidate, new Learned(Learned.UNASKED, chosen + 1, List.of(), chosen));
    }
  }

  /** Would this server promise? To say so binds it to nothing. */
  void answer(NodeId candidate, Canvass question) {
    boolean granted =
        rules.mayPromise(storage.promised(), question.ballot()) && !ignores(candidate, Ballot.NONE);
    Encouraged answer =
        new Encouraged(question.disk(), question.ballot(), storage.promised(), granted);
    rules.whenDurable(storage, () -> context.send(candidate, answer));
  }
}
