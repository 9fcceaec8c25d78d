package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.Alarms;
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
 * Each member counts its rounds and gossips all counts that it knows. A count that has grown is a
 * heartbeat, whoever brought it, and {@link PhiAccrual} tells when the next is overdue.
 *
 * <p>Gossip brings heartbeats at random, with a longer tail than the normal distribution that phi
 * assumes. So it suspects the living more often than its threshold says, until their next count.
 */
final class GossipedHeartbeats implements MembershipProtocol {
  /** No interval counts for more rounds. */
  private static final int LONGEST = 20;

  /**
   * Fewer heartbeats tell too little of how much intervals differ; until then the longest holds.
   */
  private static final int FEWEST = 8;

  private final Context<GossipMessage> context;
  private final MembershipView view;
  private final GossipSettings settings;
  private final List<NodeId> members;
  private final Alarms<NodeId> overdue;

  /** Looked up only, both. */
  private final Map<NodeId, Long> counts = new HashMap<>();

  private final Map<NodeId, Watched> watched = new HashMap<>();

  private static final class Watched {
    private final Suspicion suspicion;
    private long heartbeats;

    Watched(Suspicion suspicion) {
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
    this.overdue = new Alarms<>(context, "suspicion", this::suspect);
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
    return longest().plus(settings.phi().acceptablePause());
  }

  private Duration longest() {
    return settings.round().multipliedBy(LONGEST);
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

  /** A member that restarted learns so how far it had counted. */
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
    Watched its =
        watched.computeIfAbsent(
            member,
            first -> new Watched(new PhiAccrual(settings.phi(), settings.round(), longest(), now)));
    if (its.heartbeats++ > 0) {
      its.suspicion.heard(now);
    }
    view.set(member, false);
    overdue.set(
        member,
        its.heartbeats < FEWEST
            ? firstTimeout()
            : Duration.ofNanos(its.suspicion.deadline() - now));
  }

  private void suspect(NodeId member) {
    context.report(new MemberSuspected(member));
    view.set(member, true);
  }
}
