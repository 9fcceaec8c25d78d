package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One member of a push gossip protocol: in each round it sends its state to a few random peers. The
 * caller defines that state and how it is merged.
 *
 * <p>Peers that are considered down still get gossip, at the rate of a fan-out of one. Updates
 * therefore spread even if the membership views are wrong.
 */
public final class Gossip implements Node<GossipMessage> {
  private final Context<GossipMessage> context;
  private final GossipSettings settings;
  private final Consumer<NodeId> sendState;
  private final MembershipView view;
  private final MembershipProtocol detector;
  private final Timer timer;
  private long rounds;

  /**
   * @param members all members, including this one
   * @param sendState sends this member's state to a peer
   */
  public Gossip(
      Context<GossipMessage> context,
      List<NodeId> members,
      GossipSettings settings,
      Consumer<NodeId> sendState) {
    this.context = context;
    this.settings = settings;
    this.sendState = sendState;
    view = new MembershipView(context, members);
    detector =
        switch (settings.detector()) {
          case SWIM -> new Swim(context, view, settings.round(), members.size());
          case PHI -> new GossipedHeartbeats(context, view, settings, members);
        };
    timer = context.timer("round", this::round);
  }

  @Override
  public void start() {
    detector.start();
    timer.restart(TimerPhase.firstDelay(context, settings.round()));
  }

  private void round() {
    rounds++;
    timer.restart(settings.round());
    List<NodeId> peers = new ArrayList<>(view.randomUp(settings.fanOut()));
    view.sampleDown().ifPresent(peers::add);
    peers.forEach(sendState);
    detector.round(peers);
  }

  @Override
  public void receive(NodeId from, GossipMessage message) {
    detector.receive(from, message);
  }

  /**
   * The state of a member for traces and the debugger.
   *
   * @param rounds the number of rounds in this incarnation
   * @param down the members that it considers down
   */
  public record View(long rounds, List<NodeId> down) {}

  @Override
  public View view() {
    return new View(rounds, view.down());
  }
}
