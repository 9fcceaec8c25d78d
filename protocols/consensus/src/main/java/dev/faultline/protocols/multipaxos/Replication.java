package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.Configurations.Governing;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.LostQuorum;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.StandNow;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.LeaderReads;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a leader's proposals reach the others: in batches, several under way at a time; what is not
 * answered is sent again with a later heartbeat.
 */
final class Replication implements LeaderReads.Leadership {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final PhaseOne phaseOne;
  private final Duration interval;
  private final int slotsPerMessage;
  private final int pipeline;
  private final Timer heartbeat;
  private final Runnable unsupported;
  private final Map<Member, Follower> followers = new LinkedHashMap<>();
  private final Lease lease;
  private Configuration joining = Configuration.NONE;
  private long round;

  /**
   * @param unsupported called when this leader decides on nothing any more, and nobody follows it
   */
  Replication(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      PhaseOne phaseOne,
      MultiPaxosConfig config,
      Runnable unsupported) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.phaseOne = phaseOne;
    this.interval = config.heartbeat();
    this.slotsPerMessage = config.entriesPerAppend();
    this.pipeline = config.pipeline();
    this.heartbeat = context.timer("heartbeat", this::goOn);
    this.unsupported = unsupported;
    this.lease =
        new Lease(
            context,
            rules.leases(),
            config.elections().leases(),
            () -> context.report(new ReadByLease(state.ballot())),
            (age, handedOver) ->
                context.report(new ReadByLateLease(state.ballot(), age, handedOver)));
  }

  /** Makes a new leader heard. */
  void start() {
    round = 0;
    lease.start();
    joining = Configuration.NONE;
    followers.clear();
    followMembers();
    beat();
  }

  void stop() {
    heartbeat.cancel();
  }

  /**
   * Those who do not support this leader are not led: where members that did not know of newer ones
   * elected it, these may follow another.
   */
  private void followMembers() {
    long chosen = storage.slots().chosen();
    List<Member> members = new ArrayList<>();
    for (Governing each : configurations.governing(chosen + 1)) {
      if (phaseOne.covers(Math.max(each.from(), chosen + 1))) {
        members.addAll(each.configuration().members());
      }
    }
    members.addAll(joining.members());
    members.removeIf(state.member()::equals);
    followers.keySet().retainAll(members);
    members.forEach(member -> followers.computeIfAbsent(member, one -> new Follower(one, chosen)));
  }

  /**
   * Brings future members up to date before they decide on anything.
   *
   * @return do they know what is chosen, but for what may be under way?
   */
  boolean bringUpToDate(Configuration wanted) {
    joining = wanted;
    followMembers();
    long enough = storage.slots().chosen() - slotsPerMessage;
    return wanted.voters().stream()
        .map(followers::get)
        .allMatch(
            follower -> follower == null || (follower.isHeard() && follower.chosen() >= enough));
  }

  /** Nobody is to become a member any more, but for those of configurations that were chosen. */
  void stopBringingUp() {
    joining = Configuration.NONE;
  }

  /** Does a quorum of the newest members say that it knows what was chosen up to a slot? */
  boolean quorumKnows(long slot) {
    Tally tally = configurations.at(configurations.newestFrom()).tally(Phase.ACCEPT);
    if (storage.slots().chosen() >= slot) {
      tally.add(state.member());
    }
    for (Follower follower : followers.values()) {
      if (follower.chosen() >= slot) {
        tally.add(follower.member());
      }
    }
    return tally.isQuorum();
  }

  /** Lets another member lead, if it is one. */
  void handOverTo(NodeId server) {
    lease.handOver();
    followers.keySet().stream()
        .filter(member -> member.server().equals(server))
        .forEach(member -> context.send(server, new StandNow(member.disk(), state.ballot())));
  }

  /**
   * A leader that decides on nothing any more lets the member lead that knows most. If none follows
   * it, another leads already.
   */
  private void retire() {
    Configuration present = configurations.at(storage.slots().chosen() + 1).configuration();
    if (!present.voters().contains(state.member()) && !state.isVoter()) {
      followers.values().stream()
          .filter(follower -> present.voters().contains(follower.member()))
          .max(Comparator.comparingLong(Follower::chosen))
          .ifPresentOrElse(follower -> handOverTo(follower.member().server()), unsupported);
    }
  }

  /** Does it lead on, by who has answered since this was last asked? */
  boolean mayStayLeader() {
    boolean heardQuorum = takeHeard();
    if (!heardQuorum) {
      context.report(new LostQuorum(state.ballot()));
    }
    return rules.mayStayLeader(heardQuorum);
  }

  private boolean takeHeard() {
    Tally tally = configurations.at(storage.slots().chosen() + 1).tally(Phase.ACCEPT);
    tally.add(state.member());
    for (Follower follower : followers.values()) {
      if (follower.takeHeard()) {
        tally.add(follower.member());
      }
    }
    return tally.isQuorum();
  }

  private void goOn() {
    beat();
    retire();
  }

  private void beat() {
    phaseOne.askAgain();
    followMembers();
    if (lease.wantsRound(this)) {
      beginRound();
    }
    for (Follower follower : followers.values()) {
      follower.beat();
      if (!sendBatch(follower)) {
        sendHeartbeat(follower);
      }
      sendNew(follower);
    }
    heartbeat.restart(interval);
  }

  /** Sends what was proposed to whoever has room for it. */
  void sendNew() {
    followers.values().forEach(this::sendNew);
  }

  private void sendNew(Follower follower) {
    boolean sent = true;
    while (sent && follower.underWay() < pipeline) {
      sent = sendBatch(follower);
    }
  }

  @Override
  public long startRound() {
    beginRound();
    followers.values().forEach(this::sendHeartbeat);
    return round;
  }

  private void beginRound() {
    round++;
    lease.sent(round);
  }

  @Override
  public boolean holdsLease() {
    return lease.holds(this);
  }

  /**
   * Did enough servers confirm a round, or a later one, so that no other leader can have finished
   * phase 1 before it began? Each quorum of phase 2 meets each of phase 1 (Flexible, section 4).
   */
  @Override
  public boolean isConfirmed(long confirmedRound) {
    Tally tally = configurations.at(storage.slots().chosen() + 1).tally(Phase.ACCEPT);
    tally.add(state.member());
    for (Follower follower : followers.values()) {
      if (follower.round() >= confirmedRound) {
        tally.add(follower.member());
      }
    }
    return rules.isStillLeader(tally.isQuorum());
  }

  void receive(Member from, Accepted answer) {
    Follower follower = followers.get(from);
    if (follower != null) {
      follower.answered(answer);
    }
  }

  private boolean sendBatch(Follower follower) {
    long first = Math.max(follower.next(), storage.slots().first());
    List<Command> values = proposedFrom(first);
    if (values.isEmpty()) {
      return false;
    }
    follower.sent(first, values.size());
    send(follower, first, values);
    return true;
  }

  /** A leader holds a value in every slot up to the last. */
  private List<Command> proposedFrom(long first) {
    SlotLog slots = storage.slots();
    List<Command> values = new ArrayList<>();
    for (long slot = first; slot <= slots.last() && values.size() < slotsPerMessage; slot++) {
      Acceptance held = slots.at(slot);
      if (held == null || !held.ballot().equals(state.ballot())) {
        break;
      }
      values.add(held.value());
    }
    return values;
  }

  private void sendHeartbeat(Follower follower) {
    send(follower, storage.slots().chosen() + 1, List.of());
  }

  private void send(Follower follower, long first, List<Command> values) {
    Member member = follower.member();
    context.send(
        member.server(),
        new Accept(member.disk(), state.ballot(), first, values, storage.slots().chosen(), round));
  }
}
