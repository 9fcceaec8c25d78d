package dev.faultline.fault;

import dev.faultline.node.Machine;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves a target to concrete nodes, based on the current state of the cluster.
 *
 * @param avoided the nodes that a random choice takes only if no others are left
 * @param used the ends of the fault's earlier links, which it avoids with lower priority
 */
record FaultTargetResolver(
    Cluster cluster, Choices choices, List<NodeId> avoided, List<NodeId> used) {

  FaultTargetResolver(Cluster cluster, Choices choices) {
    this(cluster, choices, List.of(), List.of());
  }

  /**
   * Returns the nodes of a target.
   *
   * @param action the id of the action, which is part of the key of random draws
   * @return the nodes sorted by name; empty if none qualifies now
   */
  List<NodeId> resolve(Target target, String action, long now) {
    List<NodeId> all = cluster.members();
    return switch (target) {
      case Target.Named(List<NodeId> nodes) -> nodes.stream().filter(cluster::exists).toList();
      case Target.Leader() -> leader();
      // A trigger would already have replaced this target with the reporting node.
      case Target.Reporter() -> List.of();
      case Target.Follower() -> {
        List<NodeId> leader = leader();
        yield draw(
            up(all).stream().filter(node -> !leader.contains(node)).toList(), 1, action, now);
      }
      case Target.Majority() -> draw(all, all.size() / 2 + 1, action, now);
      case Target.Minority() -> draw(all, (all.size() - 1) / 2, action, now);
      case Target.All() -> all;
      case Target.Spare() -> draw(cluster.sparesUp(), 1, action, now);
      case Target.RandomNodes(int count) -> draw(up(all), count, action, now);
      case Target.RandomSets sets -> drawSets(sets, action, now);
      case Target.Group(String name) -> cluster.group(name);
      case Target.RandomOf(int count, String group) ->
          draw(up(cluster.membersOfGroup(group)), count, action, now);
    };
  }

  /**
   * Replaces the targets at the ends of an effect's links by nodes; empty if that leaves no link.
   */
  Optional<Effect> withLinks(Effect effect, String action, long now) {
    if (LinkEnds.targets(effect).isEmpty()) {
      return Optional.of(effect);
    }
    List<NodeId> earlier = new ArrayList<>();
    return LinkEnds.replace(
        effect,
        ends -> {
          Optional<LinkEnds> link =
              new FaultTargetResolver(cluster, choices, avoided, List.copyOf(earlier))
                  .resolve(ends, action, now);
          link.ifPresent(chosen -> {
            earlier.addAll(chosen.from().resolved());
            earlier.addAll(chosen.to().resolved());
          });
          return link;
        });
  }

  /** Resolves each end so that a random choice avoids the other, as no link leads to its origin. */
  private Optional<LinkEnds> resolve(LinkEnds ends, String action, long now) {
    // The senders are resolved twice, because either end may be the one that has no choice.
    List<NodeId> to = resolve(ends.to(), resolve(ends.from(), List.of(), action, now), action, now);
    List<NodeId> from = resolve(ends.from(), to, action, now);
    boolean isUnmatched =
        from.isEmpty() != ends.from().isAny() || to.isEmpty() != ends.to().isAny();
    return isUnmatched || (from.size() == 1 && from.equals(to))
        ? Optional.empty()
        : Optional.of(
            new LinkEnds(
                LinkEnd.of(withoutSoleNode(from, to)), LinkEnd.of(withoutSoleNode(to, from))));
  }

  private List<NodeId> resolve(LinkEnd end, List<NodeId> other, String action, long now) {
    return switch (end) {
      case LinkEnd.Listed(List<NodeId> nodes) -> nodes.stream().distinct().toList();
      case LinkEnd.Selected(Target target) ->
          new FaultTargetResolver(cluster, choices, other, used).resolve(target, action, now);
    };
  }

  private static List<NodeId> withoutSoleNode(List<NodeId> side, List<NodeId> other) {
    return other.size() == 1 ? side.stream().filter(node -> !other.contains(node)).toList() : side;
  }

  /** Fills in a random spare if a replace command names none; empty if no spare is up. */
  Optional<Effect> withSpare(Effect effect, String action, long now) {
    if (effect instanceof Effect.Order(AdminRequest ask, Target target)
        && ask.equals(new AdminRequest.Replace(Optional.empty()))) {
      return draw(cluster.sparesUp(), 1, action, now).stream()
          .findFirst()
          .map(spare -> new Effect.Order(new AdminRequest.Replace(Optional.of(spare)), target));
    }
    return Optional.of(effect);
  }

  /** Returns all nodes of random sets, such as zones, among the sets that have a node up. */
  private List<NodeId> drawSets(Target.RandomSets target, String action, long now) {
    List<List<NodeId>> alive =
        target.sets().stream()
            .filter(set -> set.stream().anyMatch(node -> cluster.get(node).isUp()))
            .toList();
    List<NodeId> drawn =
        draw(alive.stream().map(List::getFirst).toList(), target.count(), action, now);
    return alive.stream()
        .filter(set -> drawn.contains(set.getFirst()))
        .flatMap(List::stream)
        .sorted()
        .toList();
  }

  private List<NodeId> up(List<NodeId> nodes) {
    return nodes.stream().filter(node -> cluster.get(node).isUp()).toList();
  }

  private List<NodeId> leader() {
    Machine<?> leader = cluster.leader();
    return leader == null ? List.of() : List.of(leader.id());
  }

  private List<NodeId> draw(List<NodeId> candidates, int count, String action, long now) {
    long bits = choices.bits(Decision.TARGET, Hash.of(action), now, 0);
    List<NodeId> left = new ArrayList<>(candidates);
    List<NodeId> drawn = new ArrayList<>();
    while (drawn.size() < count && !left.isEmpty()) {
      NodeId next = RandomValues.pick(bits, avoiding(avoiding(left, avoided), used), NodeId::key);
      drawn.add(next);
      left.remove(next);
    }
    drawn.sort(null);
    return drawn;
  }

  /** Returns the candidates that are not unwanted, or all if that leaves none. */
  private static List<NodeId> avoiding(List<NodeId> candidates, List<NodeId> unwanted) {
    List<NodeId> others =
        unwanted.isEmpty()
            ? candidates
            : candidates.stream().filter(node -> !unwanted.contains(node)).toList();
    return others.isEmpty() ? candidates : others;
  }
}
