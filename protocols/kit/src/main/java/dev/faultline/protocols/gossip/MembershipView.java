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

/** Which of the other members one takes for up, and which for down. All begin as up. */
final class MembershipView {
  private final Context<?> context;
  private final List<NodeId> up;
  private final List<NodeId> down = new ArrayList<>();

  /** The same as {@code down}; looked up only. */
  private final Set<NodeId> isDown = new HashSet<>();

  MembershipView(Context<?> context, List<NodeId> members) {
    this.context = context;
    up = new ArrayList<>(members);
    up.remove(context.self());
  }

  /** Takes a member for down or up, if it does not already. */
  void set(NodeId member, boolean dead) {
    if (dead ? isDown.add(member) : isDown.remove(member)) {
      (dead ? up : down).remove(member);
      (dead ? down : up).add(member);
      context.report(dead ? new MemberDown(member) : new MemberUp(member));
      context.report(new MembersDown(down.size()));
    }
  }

  /** So many different ones of those that are up, at random; all where they are fewer. */
  List<NodeId> anyUp(int count) {
    int drawn = Math.min(count, up.size());
    for (int i = 0; i < drawn; i++) {
      Collections.swap(up, i, i + context.random().nextInt(up.size() - i));
    }
    return List.copyOf(up.subList(0, drawn));
  }

  /**
   * Now and then one that is down, as often as its turn would come if it were up. Otherwise the
   * sides of a partition would never find each other again.
   */
  Optional<NodeId> perhapsDown() {
    if (down.isEmpty()) {
      return Optional.empty();
    }
    int place = context.random().nextInt(up.size() + down.size());
    return place < down.size() ? Optional.of(down.get(place)) : Optional.empty();
  }

  /** Those that it takes for down, in their order. */
  List<NodeId> down() {
    return down.stream().sorted().toList();
  }
}
