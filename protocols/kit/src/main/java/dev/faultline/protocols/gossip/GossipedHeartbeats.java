package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.detector.PhiAccrual;
import dev.faultline.protocols.detector.Suspicion;
import dev.faultline.protocols.gossip.GossipFact.MemberSuspected;
import dev.faultline.protocols.gossip.GossipMessage.Beat;
import dev.faultline.protocols.gossip.GossipMessage.Beats;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A failure detector based on gossiped heartbeat counters. Each member counts its rounds and
 * gossips all counters that it knows. An increase counts as a heartbeat, whoever relayed it, and
 * {@link PhiAccrual} decides when the next is overdue.
 *
 * <p>Gossiped heartbeats arrive with a longer tail than the normal distribution that phi assumes.
 * False suspicions are therefore more frequent than the threshold implies; each ends with the next
 * heartbeat.
 */
final class GossipedHeartbeats implements MembershipProtocol {
  /** The upper limit on a measured interval between heartbeats, in gossip rounds. */
  private static final int MAX_INTERVAL_ROUNDS = 20;

  /** The number of heartbeats that an estimate needs; until then the longest timeout applies. */
  private static final int MIN_HEARTBEATS = 8;

  private final Context<GossipMessage> context;
  private final MembershipView view;
  private final GossipSettings settings;
  private final List<NodeId> members;
  private final TimerQueue<NodeId> overdue;

  /** The highest known heartbeat counter of each member; never iterated. */
  private final Map<NodeId, Long> counts = new HashMap<>();

  private final Map<NodeId, Peer> monitored = new HashMap<>();

  private static final class Peer {
    private final Suspicion suspicion;
    private long heartbeats;

    Peer(Suspicion suspicion) {
      this.suspicion = suspicion;
    }
  }

  GossipedHeartbeats(
      Context<GossipMessage> context,
      MembershipView view,
      GossipSettings settings,
      List<NodeId> members) {
    this.context = context;
    this.view = view;
    this.settings = settings;
    this.members = members;
    this.overdue = new TimerQueue<>(context, "suspicion", this::suspect);
  }

  @Override
  public void start() {
    for (NodeId member : members) {
      if (!member.equals(context.self())) {
        overdue.set(member, firstTimeout());
      }
    }
  }

  private Duration firstTimeout() {
    return maxInterval().plus(settings.phi().acceptablePause());
  }

  private Duration maxInterval() {
    return settings.round().multipliedBy(MAX_INTERVAL_ROUNDS);
  }

  @Override
  public void round(List<NodeId> peers) {
    counts.merge(context.self(), 1L, Long::sum);
    Beats beats =
        new Beats(
            members.stream()
                .map(member -> new Beat(member, counts.getOrDefault(member, 0L)))
                .toList());
    peers.forEach(peer -> context.send(peer, beats));
  }

  /**
   * Merges the received heartbeat counters into the known ones. A restarted member also recovers
   * its own counter this way.
   */
  @Override
  public void receive(NodeId from, GossipMessage message) {
    if (message instanceof Beats(List<Beat> beats)) {
      for (Beat beat : beats) {
        if (beat.count() > counts.getOrDefault(beat.member(), 0L)) {
          counts.put(beat.member(), beat.count());
          if (!beat.member().equals(context.self())) {
            heard(beat.member());
          }
        }
      }
    }
  }

  private void heard(NodeId member) {
    long now = context.nanoTime();
    Peer peer =
        monitored.computeIfAbsent(
            member,
            first ->
                new Peer(new PhiAccrual(settings.phi(), settings.round(), maxInterval(), now)));
    if (peer.heartbeats++ > 0) {
      peer.suspicion.heard(now);
    }
    view.set(member, false);
    overdue.set(
        member,
        peer.heartbeats < MIN_HEARTBEATS
            ? firstTimeout()
            : Duration.ofNanos(peer.suspicion.deadline() - now));
  }

  private void suspect(NodeId member) {
    context.report(new MemberSuspected(member));
    view.set(member, true);
  }
}
