package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.Configurations.Governing;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadByLateLease;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's proposals to the followers in pipelined batches. Unacknowledged batches are
 * resent with a later heartbeat.
 */
final class Replication implements LeaderReads.Leadership {
  private static final long NEVER = -1;

  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final PreparePhase phaseOne;
  private final Duration interval;
  private final int slotsPerMessage;
  private final int pipeline;
  private final Timer heartbeat;
  private final Runnable stepDown;
  private final Map<Member, FollowerProgress> followers = new LinkedHashMap<>();
  private final Lease lease;
  private Configuration joining = Configuration.NONE;
  private long round;

  /** The version of the log when all followers were last sent what their pipelines could take. */
  private long sentVersion = NEVER;

  /** The tally of the round that was last asked about; each answer adds to it. */
  private @Nullable RoundTally roundTally;

  private record RoundTally(long round, Electorate electorate, Tally tally) {}

  Replication(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ServerState state,
      Configurations configurations,
      PreparePhase phaseOne,
      MultiPaxosConfig config,
      Runnable stepDown) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.phaseOne = phaseOne;
    this.interval = config.heartbeat();
    this.slotsPerMessage = config.entriesPerAppend();
    this.pipeline = config.pipeline();
    this.heartbeat = context.timer("heartbeat", this::onHeartbeatTimer);
    this.stepDown = stepDown;
    this.lease =
        new Lease(
            context,
            rules.leases(),
            config.elections().leases(),
            () -> context.report(new ReadByLease(state.ballot())),
            (age, handedOver) ->
                context.report(new ReadByLateLease(state.ballot(), age, handedOver)));
  }

  /** Resets the state for a new leader and sends the first heartbeat. */
  void start() {
    round = 0;
    lease.start();
    joining = Configuration.NONE;
    followers.clear();
    updateFollowers();
    heartbeat();
  }

  void stop() {
    heartbeat.cancel();
  }

  /**
   * Sets the followers to the joining servers and the members of the current and later
   * configurations. A configuration is left out until a quorum of it has promised, because its
   * members may follow another leader.
   */
  private void updateFollowers() {
    long chosen = storage.slots().chosen();
    List<Member> members = new ArrayList<>();
    for (Governing each : configurations.governing(chosen + 1)) {
      if (phaseOne.hasQuorumFor(Math.max(each.from(), chosen + 1))) {
        members.addAll(each.configuration().members());
      }
    }
    members.addAll(joining.members());
    members.removeIf(state.member()::equals);
    sentVersion = NEVER;
    roundTally = null;
    followers.keySet().retainAll(new HashSet<>(members));
    members.forEach(
        member -> followers.computeIfAbsent(member, one -> new FollowerProgress(one, chosen)));
  }

  /**
   * Replicates to future members before they become voters.
   *
   * @return whether they have caught up, except for slots that may be in flight
   */
  boolean catchUpJoining(Configuration wanted) {
    joining = wanted;
    updateFollowers();
    long enough = storage.slots().chosen() - slotsPerMessage;
    return wanted.voters().stream()
        .map(followers::get)
        .allMatch(follower ->
            follower == null || (follower.hasResponded() && follower.chosen() >= enough));
  }

  /** Stops replicating to future members, except those in a chosen configuration. */
  void stopCatchUp() {
    joining = Configuration.NONE;
  }

  /** Returns whether a quorum of the newest configuration has learned all slots up to this one. */
  boolean quorumKnows(long slot) {
    Tally tally = configurations.at(configurations.newestFrom()).tally(Phase.ACCEPT);
    if (storage.slots().chosen() >= slot) {
      tally.add(state.member());
    }
    for (FollowerProgress follower : followers.values()) {
      if (follower.chosen() >= slot) {
        tally.add(follower.member());
      }
    }
    return tally.isQuorum();
  }

  /** Gives up the lease and asks the target, if it is a follower, to campaign at once. */
  void transferTo(NodeId server) {
    lease.handOver();
    followers.keySet().stream()
        .filter(member -> member.server().equals(server))
        .forEach(member -> context.send(server, new StandNow(member.disk(), state.ballot())));
  }

  /**
   * If this leader is no longer a voter, transfers leadership to the most up-to-date voter. If no
   * voter is its follower, another server already leads, and this one steps down.
   */
  private void transferIfRemoved() {
    Configuration present = configurations.at(storage.slots().chosen() + 1).configuration();
    if (!present.voters().contains(state.member()) && !state.isVoter()) {
      followers.values().stream()
          .filter(follower -> present.voters().contains(follower.member()))
          .max(Comparator.comparingLong(FollowerProgress::chosen))
          .ifPresentOrElse(follower -> transferTo(follower.member().server()), stepDown);
    }
  }

  /** Check-quorum: returns whether enough servers responded since the previous call. */
  boolean mayStayLeader() {
    boolean heardQuorum = pollRecentActive();
    if (!heardQuorum) {
      context.report(new LostQuorum(state.ballot()));
    }
    return rules.mayStayLeader(heardQuorum);
  }

  private boolean pollRecentActive() {
    Tally tally = configurations.at(storage.slots().chosen() + 1).tally(Phase.ACCEPT);
    tally.add(state.member());
    for (FollowerProgress follower : followers.values()) {
      if (follower.pollRecentActive()) {
        tally.add(follower.member());
      }
    }
    return tally.isQuorum();
  }

  private void onHeartbeatTimer() {
    heartbeat();
    transferIfRemoved();
  }

  private void heartbeat() {
    phaseOne.askAgain();
    updateFollowers();
    if (lease.wantsRound(this)) {
      beginRound();
    }
    for (FollowerProgress follower : followers.values()) {
      follower.heartbeat();
      if (!sendBatch(follower)) {
        sendHeartbeat(follower);
      }
      sendNew(follower);
    }
    heartbeat.restart(interval);
  }

  /** Sends new proposals to every follower whose pipeline has room. */
  void sendNew() {
    followers.values().forEach(this::sendNew);
    sentVersion = storage.slots().version();
  }

  /** Like {@link #sendNew()}; but unless the log has changed, only this follower can take more. */
  void sendNewAfterAnswer(Member from) {
    FollowerProgress follower = followers.get(from);
    if (sentVersion != storage.slots().version()) {
      sendNew();
    } else if (follower != null) {
      sendNew(follower);
    }
  }

  private void sendNew(FollowerProgress follower) {
    boolean sent = true;
    while (sent && follower.inFlight() < pipeline) {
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
   * A quorum's acknowledgement of a heartbeat round proves that no other leader finished phase 1
   * before that round, because quorums of the two phases intersect (Flexible Paxos, section 4).
   */
  @Override
  public boolean isConfirmed(long confirmedRound) {
    Electorate electorate = configurations.at(storage.slots().chosen() + 1);
    if (roundTally == null
        || roundTally.round() != confirmedRound
        || !roundTally.electorate().equals(electorate)) {
      roundTally = new RoundTally(confirmedRound, electorate, electorate.tally(Phase.ACCEPT));
      roundTally.tally().add(state.member());
      followers.values().forEach(this::countForRound);
    }
    return rules.isStillLeader(roundTally.tally().isQuorum());
  }

  private void countForRound(FollowerProgress follower) {
    if (roundTally != null && follower.round() >= roundTally.round()) {
      roundTally.tally().add(follower.member());
    }
  }

  void receive(Member from, Accepted answer) {
    FollowerProgress follower = followers.get(from);
    if (follower != null) {
      follower.answered(answer);
      countForRound(follower);
    }
  }

  private boolean sendBatch(FollowerProgress follower) {
    long first = Math.max(follower.next(), storage.slots().first());
    List<Command> values = proposedFrom(first);
    if (values.isEmpty()) {
      return false;
    }
    follower.sent(first, values.size());
    send(follower, first, values);
    return true;
  }

  /** Returns the next batch: the consecutive values that were proposed under the current ballot. */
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

  private void sendHeartbeat(FollowerProgress follower) {
    send(follower, storage.slots().chosen() + 1, List.of());
  }

  private void send(FollowerProgress follower, long first, List<Command> values) {
    Member member = follower.member();
    context.send(
        member.server(),
        new Accept(member.disk(), state.ballot(), first, values, storage.slots().chosen(), round));
  }
}
