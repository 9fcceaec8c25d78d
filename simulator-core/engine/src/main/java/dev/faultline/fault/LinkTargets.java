package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The targets, such as {@code leader}, that stand at the ends of a fault's links until it begins.
 *
 * <p>The stable records of these faults can hold only nodes. So each target is listed as a
 * placeholder, which is no node of the system, and the list stores this extension.
 */
public record LinkTargets(List<Target> targets) {
  private static final int MAX_NAME_LENGTH = 63;

  public LinkTargets {
    targets = List.copyOf(targets);
  }

  /** Returns the name that stands for a target. It is also what labels show. */
  static NodeId placeholder(Target target) {
    String name =
        switch (target) {
          case Target.RandomNodes(int count) -> "random-" + count;
          case Target.RandomOf(int count, String group) -> "random-" + count + "-of-" + group;
          // The hash keeps faults on different sets unequal, as list equality ignores extensions.
          case Target.RandomSets(int count, List<List<NodeId>> sets) ->
              "random-" + count + "-of-set-" + Integer.toHexString(sets.toString().hashCode());
          default -> FaultLabels.describe(target);
        };
    return NodeId.of(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)));
  }

  /** Returns the senders or receivers of a fault that a target will select. */
  public static List<NodeId> side(Target target) {
    return new LinkTargets(List.of(target)).storedIn(List.of(placeholder(target)));
  }

  /** Returns a copy of a list of nodes or links that stores the targets of its placeholders. */
  public <T> List<T> storedIn(List<T> list) {
    return targets.isEmpty() ? List.copyOf(list) : RecordExtensions.NONE.with(this).storedIn(list);
  }

  /** Returns the targets that a list of nodes or links stores. */
  public static LinkTargets in(List<?> list) {
    return RecordExtensions.in(list).get(LinkTargets.class).orElse(new LinkTargets(List.of()));
  }

  /** Returns the targets at the ends of an effect's links. */
  public static List<Target> of(Effect effect) {
    Stream<List<?>> lists =
        effect instanceof Effect.Partition(Cut.Links cut)
            ? Stream.of(cut.links())
            : ends(effect).stream().flatMap(ends -> Stream.of(ends.from, ends.to));
    return lists.flatMap(list -> in(list).targets.stream()).toList();
  }

  /** Returns the senders and receivers of an effect that has {@code from} and {@code to}. */
  public static Optional<Ends> ends(Effect effect) {
    return switch (CustomFaultEffect.unwrap(effect)) {
      case Effect.Partition(Cut.OneWay cut) -> Optional.of(new Ends(cut.from(), cut.to()));
      case Effect.Clog clog -> Optional.of(new Ends(clog.from(), clog.to()));
      case MessageClog clog -> Optional.of(new Ends(clog.from(), clog.to()));
      case Effect.Noise noise -> Optional.of(new Ends(noise.from(), noise.to()));
      case Effect.MessageFault fault -> Optional.of(new Ends(fault.from(), fault.to()));
      default -> Optional.empty();
    };
  }

  /** Returns whether an effect has this target, as its own or at an end of its links. */
  public static boolean uses(Effect effect, Target target) {
    return effect.isAimedAt(target) || of(effect).contains(target);
  }

  /** Returns one end of a link as a list, which stores its target if it is a placeholder. */
  public List<NodeId> sideOf(NodeId end) {
    return targets.stream()
        .filter(target -> placeholder(target).equals(end))
        .findFirst()
        .map(LinkTargets::side)
        .orElse(List.of(end));
  }

  /** The senders and the receivers of a fault, or the two ends of a link. */
  public record Ends(List<NodeId> from, List<NodeId> to) {}

  /**
   * Returns an effect that {@linkplain #of has targets} with other ends.
   *
   * @param change returns empty to leave the links out
   * @return empty if no link remains
   */
  static Optional<Effect> withEnds(Effect effect, Function<Ends, Optional<Ends>> change) {
    return switch (CustomFaultEffect.unwrap(effect)) {
      case Effect.Partition(Cut.OneWay cut) ->
          change
              .apply(new Ends(cut.from(), cut.to()))
              .map(ends -> new Effect.Partition(new Cut.OneWay(ends.from, ends.to)));
      case Effect.Partition(Cut.Links cut) -> withEnds(cut, change).map(Effect.Partition::new);
      case Effect.Clog clog ->
          change
              .apply(new Ends(clog.from(), clog.to()))
              .map(ends -> new Effect.Clog(ends.from, ends.to));
      case MessageClog clog ->
          change
              .apply(new Ends(clog.from(), clog.to()))
              .map(ends -> new MessageClog(ends.from, ends.to, clog.message()).asEffect());
      case Effect.Noise noise ->
          change
              .apply(new Ends(noise.from(), noise.to()))
              .map(ends ->
                  new Effect.Noise(
                      ends.from,
                      ends.to,
                      noise.latency(),
                      noise.loss(),
                      noise.duplicate(),
                      noise.corrupt(),
                      noise.burst()));
      case Effect.MessageFault fault ->
          change
              .apply(new Ends(fault.from(), fault.to()))
              .map(ends ->
                  new Effect.MessageFault(
                      fault.fate(), ends.from, ends.to, fault.message(), fault.count()));
      default -> throw new IllegalArgumentException("expected a fault on links, got " + effect);
    };
  }

  private static Optional<Cut> withEnds(Cut.Links cut, Function<Ends, Optional<Ends>> change) {
    LinkTargets stored = in(cut.links());
    List<Ends> changed =
        cut.links().stream()
            .map(link -> new Ends(stored.sideOf(link.a()), stored.sideOf(link.b())))
            .flatMap(ends -> change.apply(ends).stream())
            .toList();
    List<Target> left =
        changed.stream()
            .flatMap(ends -> Stream.of(ends.from, ends.to))
            .flatMap(side -> in(side).targets.stream())
            .toList();
    List<Cut.Link> links =
        changed.stream()
            .map(ends -> new Cut.Link(ends.from.getFirst(), ends.to.getFirst()))
            .toList();
    return links.isEmpty()
        ? Optional.empty()
        : Optional.of(new Cut.Links(new LinkTargets(left).storedIn(links)));
  }
}
