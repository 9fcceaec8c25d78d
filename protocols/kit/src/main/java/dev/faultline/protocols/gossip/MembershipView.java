package dev.faultline.protocols.gossip;

import dev.faultline.node.Context;
import dev.faultline.protocols.gossip.GossipFact.MemberDown;
import dev.faultline.protocols.gossip.GossipFact.MemberUp;
import dev.faultline.protocols.gossip.GossipFact.MembersDown;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One member's view of which peers are up and which are down. All start as up. */
final class MembershipView {
  private final Context<?> context;
  private final List<NodeId> up;
  private final List<NodeId> down = new ArrayList<>();

  /** The members of {@code down} as a set; never iterated. */
  private final Set<NodeId> isDown = new HashSet<>();

  MembershipView(Context<?> context, List<NodeId> members) {
    this.context = context;
    up = new ArrayList<>(members);
    up.remove(context.self());
  }

  /** Marks a member as down or up, and reports it if that is a change. */
  void set(NodeId member, boolean dead) {
    if (dead ? isDown.add(member) : isDown.remove(member)) {
      (dead ? up : down).remove(member);
      (dead ? down : up).add(member);
      context.report(dead ? new MemberDown(member) : new MemberUp(member));
      context.report(new MembersDown(down.size()));
    }
  }

  /** Returns this many distinct random peers that are up, or all of them if there are fewer. */
  List<NodeId> randomUp(int count) {
    int drawn = Math.min(count, up.size());
    for (int i = 0; i < drawn; i++) {
      Collections.swap(up, i, i + context.random().nextInt(up.size() - i));
    }
    return List.copyOf(up.subList(0, drawn));
  }

  /**
   * Picks a random peer, and returns it only if it is considered down. Without gossip to such
   * peers, the two sides of a healed partition would never reconnect.
   */
  Optional<NodeId> sampleDown() {
    if (down.isEmpty()) {
      return Optional.empty();
    }
    int place = context.random().nextInt(up.size() + down.size());
    return place < down.size() ? Optional.of(down.get(place)) : Optional.empty();
  }

  List<NodeId> down() {
    return down.stream().sorted().toList();
  }
}
