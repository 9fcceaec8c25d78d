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
 * One member's part in push gossip: in each round it tells a few others, drawn at random, what it
 * knows. What that is, and how two members' knowledge is merged, is its user's business.
 *
 * <p>Members that are taken for down are told less often than others, but as often as with a
 * fan-out of one if all were up. So news gets round however wrong the views are.
 */
public final class Gossip implements Node<GossipMessage> {
  private final Context<GossipMessage> context;
  private final GossipSettings settings;
  private final Consumer<NodeId> tell;
  private final MembershipView view;
  private final MembershipProtocol detector;
  private final Timer timer;
  private long rounds;

  /**
   * @param members all of them, this one included
   * @param tell sends a member what this one knows
   */
  public Gossip(
      Context<GossipMessage> context,
      List<NodeId> members,
      GossipSettings settings,
      Consumer<NodeId> tell) {
    this.context = context;
    this.settings = settings;
    this.tell = tell;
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
    List<NodeId> peers = new ArrayList<>(view.anyUp(settings.fanOut()));
    view.perhapsDown().ifPresent(peers::add);
    peers.forEach(tell);
    detector.round(peers);
  }

  @Override
  public void receive(NodeId from, GossipMessage message) {
    detector.receive(from, message);
  }

  /**
   * A member at one moment.
   *
   * @param rounds of this life
   * @param down whom it takes for down
   */
  public record View(long rounds, List<NodeId> down) {}

  @Override
  public View view() {
    return new View(rounds, view.down());
  }
}
