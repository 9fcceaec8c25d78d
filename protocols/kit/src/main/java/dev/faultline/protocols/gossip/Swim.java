package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.Alarms;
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
 * SWIM with suspicion: Das, Gupta and Motivala, DSN 2002. In each round a member pings one other at
 * random, and has a few more try when no answer comes. It suspects one that stays silent, and takes
 * it for dead unless that refutes in time.
 *
 * <p>Unlike in the paper, the dead may come back with a later incarnation, and each message carries
 * all news and not only the latest. So views agree again after a partition of any length.
 */
final class Swim implements MembershipProtocol {
  private static final int INDIRECT_PROBES = 3;

  /** Beside the rounds in which a suspicion reaches the suspect, and its answer everybody. */
  private static final int SPARE_ROUNDS = 3;

  private final Context<GossipMessage> context;
  private final MembershipView view;
  private final Duration round;
  private final Duration suspicion;
  private final Timer direct;
  private final Alarms<NodeId> suspects;

  /** Of those that were ever suspected; all others are alive in their first incarnation. */
  private final SortedMap<NodeId, Status> statuses = new TreeMap<>();

  /** The same as a list; null when it is to be made anew. */
  private @Nullable List<Status> news;

  /** Who has not answered the probe of this round. */
  private @Nullable NodeId target;

  private long probe;

  Swim(Context<GossipMessage> context, MembershipView view, Duration round, int members) {
    this.context = context;
    this.view = view;
    this.round = round;
    this.suspicion = round.multipliedBy(SPARE_ROUNDS + 2L * GossipSettings.doublings(members));
    this.direct = context.timer("ping", this::askOthers);
    this.suspects = new Alarms<>(context, "suspicion", member -> declare(member, State.DEAD));
  }

  /** An answer to an earlier life's probe must not pass for one to this life's. */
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
    view.perhapsDown().ifPresent(this::ping);
    target = view.anyUp(1).stream().findFirst().orElse(null);
    if (target != null) {
      ping(target);
      direct.restart(round.dividedBy(3));
    }
  }

  private void ping(NodeId member) {
    context.send(member, new Ping(context.self(), ++probe, news()));
  }

  /** The way round takes twice as long as the direct one, and so gets two thirds of the round. */
  private void askOthers() {
    NodeId silent = target;
    if (silent != null) {
      view.anyUp(INDIRECT_PROBES + 1).stream()
          .filter(other -> !other.equals(silent))
          .limit(INDIRECT_PROBES)
          .forEach(other -> context.send(other, new PingRequest(silent, probe, news())));
    }
  }

  @Override
  public void receive(NodeId from, GossipMessage message) {
    if (message instanceof Probing probing) {
      probing.news().forEach(this::hear);
    }
    switch (message) {
      case Ping ping -> context.send(from, new Ack(ping.prober(), ping.probe(), news()));
      case PingRequest request ->
          context.send(request.target(), new Ping(from, request.probe(), news()));
      case Ack ack when !ack.prober().equals(context.self()) -> context.send(ack.prober(), ack);
      case Ack ack -> {
        if (ack.probe() == probe) {
          target = null;
          direct.cancel();
        }
      }
      case Beats beats -> {} // of the other detector
    }
  }

  private void declare(NodeId member, State state) {
    hear(new Status(member, statusOf(member).incarnation(), state));
  }

  private void hear(Status status) {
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

  /** A member that restarted learns so what its incarnation was. */
  private static Status refuting(Status said) {
    return said.state() == State.ALIVE
        ? said
        : new Status(said.member(), said.incarnation() + 1, State.ALIVE);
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
