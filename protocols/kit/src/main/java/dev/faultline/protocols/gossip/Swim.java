package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.gossip.GossipFact.MemberSuspected;
import dev.faultline.protocols.gossip.GossipMessage.Ack;
import dev.faultline.protocols.gossip.GossipMessage.Beats;
import dev.faultline.protocols.gossip.GossipMessage.Ping;
import dev.faultline.protocols.gossip.GossipMessage.PingRequest;
import dev.faultline.protocols.gossip.GossipMessage.Probing;
import dev.faultline.protocols.gossip.GossipMessage.State;
import dev.faultline.protocols.gossip.GossipMessage.Status;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * SWIM with suspicion: Das, Gupta and Motivala, DSN 2002. In each round a member pings a random
 * peer, and requests indirect probes if there is no response. It suspects a peer that still does
 * not respond, and declares it dead unless the peer refutes the suspicion in time.
 *
 * <p>Unlike in the paper, dead members may rejoin with a higher incarnation, and each message
 * carries all statuses rather than the latest. Views therefore converge after a partition of any
 * length.
 */
final class Swim implements MembershipProtocol {
  private static final int INDIRECT_PROBES = 3;

  /**
   * Extra gossip rounds before a suspect is declared dead, on top of the time for the suspicion and
   * its refutation to spread.
   */
  private static final int MARGIN_ROUNDS = 3;

  private final Context<GossipMessage> context;
  private final MembershipView view;
  private final Duration round;
  private final Duration suspicion;
  private final Timer pingTimer;
  private final TimerQueue<NodeId> suspects;

  /** The status of each member that was ever suspected; all others are alive in incarnation 0. */
  private final SortedMap<NodeId, Status> statuses = new TreeMap<>();

  /** A cached list of the statuses; null if it must be rebuilt. */
  private @Nullable List<Status> news;

  /** The peer that has not yet acknowledged this round's probe. */
  private @Nullable NodeId target;

  private long probe;

  Swim(Context<GossipMessage> context, MembershipView view, Duration round, int members) {
    this.context = context;
    this.view = view;
    this.round = round;
    this.suspicion = round.multipliedBy(MARGIN_ROUNDS + 2L * GossipSettings.doublings(members));
    this.pingTimer = context.timer("ping", this::probeIndirectly);
    this.suspects = new TimerQueue<>(context, "suspicion", member -> declare(member, State.DEAD));
  }

  /**
   * Picks a random first probe number, so that acks sent to this member before a restart match no
   * new probe.
   */
  @Override
  public void start() {
    probe = context.random().nextLong();
  }

  @Override
  public void round(List<NodeId> peers) {
    if (target != null && statusOf(target).state() == State.ALIVE) {
      context.report(new MemberSuspected(target));
      declare(target, State.SUSPECT);
    }
    view.sampleDown().ifPresent(this::ping);
    target = view.randomUp(1).stream().findFirst().orElse(null);
    if (target != null) {
      ping(target);
      pingTimer.restart(round.dividedBy(3));
    }
  }

  private void ping(NodeId member) {
    context.send(member, new Ping(context.self(), ++probe, news()));
  }

  /**
   * Asks other members to ping the probed peer, if it has not responded. An indirect probe takes
   * twice as long as a direct one, so it gets two thirds of the round.
   */
  private void probeIndirectly() {
    NodeId silent = target;
    if (silent != null) {
      view.randomUp(INDIRECT_PROBES + 1).stream()
          .filter(other -> !other.equals(silent))
          .limit(INDIRECT_PROBES)
          .forEach(other -> context.send(other, new PingRequest(silent, probe, news())));
    }
  }

  @Override
  public void receive(NodeId from, GossipMessage message) {
    if (message instanceof Probing probing) {
      probing.news().forEach(this::merge);
    }
    switch (message) {
      case Ping ping -> context.send(from, new Ack(ping.prober(), ping.probe(), news()));
      case PingRequest request ->
          context.send(request.target(), new Ping(from, request.probe(), news()));
      case Ack ack when !ack.prober().equals(context.self()) -> context.send(ack.prober(), ack);
      case Ack ack -> {
        if (ack.probe() == probe) {
          target = null;
          pingTimer.cancel();
        }
      }
      case Beats beats -> {} // only the phi detector uses these
    }
  }

  private void declare(NodeId member, State state) {
    merge(new Status(member, statusOf(member).incarnation(), state));
  }

  private void merge(Status status) {
    NodeId member = status.member();
    if (!status.overrides(statusOf(member))) {
      return;
    }
    news = null;
    if (member.equals(context.self())) {
      statuses.put(member, refuting(status));
      return;
    }
    statuses.put(member, status);
    view.set(member, status.state() == State.DEAD);
    if (status.state() == State.SUSPECT) {
      suspects.set(member, suspicion);
    } else {
      suspects.cancel(member);
    }
  }

  /** Refutes a suspicion of this member. After a restart, this also recovers its incarnation. */
  private static Status refuting(Status gossiped) {
    return gossiped.state() == State.ALIVE
        ? gossiped
        : new Status(gossiped.member(), gossiped.incarnation() + 1, State.ALIVE);
  }

  private Status statusOf(NodeId member) {
    Status known = statuses.get(member);
    return known != null ? known : new Status(member, 0, State.ALIVE);
  }

  private List<Status> news() {
    if (news == null) {
      news = List.copyOf(statuses.values());
    }
    return news;
  }
}
