package dev.faultline.fault;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The senders and the receivers of a fault, or the two ends of a link that it cuts. */
public record LinkEnds(LinkEnd from, LinkEnd to) {
  /** Returns the ends of an effect that has {@code from} and {@code to}. */
  public static Optional<LinkEnds> of(Effect effect) {
    return switch (effect) {
      case Effect.Partition(Cut.OneWay cut) -> Optional.of(new LinkEnds(cut.from(), cut.to()));
      case Effect.Clog clog -> Optional.of(new LinkEnds(clog.from(), clog.to()));
      case MessageClog clog -> Optional.of(new LinkEnds(clog.from(), clog.to()));
      case Effect.Noise noise -> Optional.of(new LinkEnds(noise.from(), noise.to()));
      case Effect.MessageFault fault -> Optional.of(new LinkEnds(fault.from(), fault.to()));
      default -> Optional.empty();
    };
  }

  /** Returns the targets at the ends of an effect's links. */
  public static List<Target> targets(Effect effect) {
    Stream<LinkEnds> all =
        effect instanceof Effect.Partition(Cut.Links cut)
            ? cut.links().stream().map(link -> new LinkEnds(link.a(), link.b()))
            : of(effect).stream();
    return all.flatMap(ends -> Stream.of(ends.from, ends.to))
        .flatMap(end -> end.selection().stream())
        .toList();
  }

  /** Returns whether an effect has this target, as its own or at an end of its links. */
  public static boolean uses(Effect effect, Target target) {
    return effect.isAimedAt(target) || targets(effect).contains(target);
  }

  /**
   * Returns a fault on links with other ends.
   *
   * @param change returns empty to leave the links out
   * @return empty if no link remains
   */
  static Optional<Effect> replace(Effect effect, Function<LinkEnds, Optional<LinkEnds>> change) {
    if (effect instanceof Effect.Partition(Cut.Links cut)) {
      List<Cut.Link> links =
          cut.links().stream()
              .flatMap(link -> change.apply(new LinkEnds(link.a(), link.b())).stream())
              .map(ends -> new Cut.Link(ends.from, ends.to))
              .toList();
      return links.isEmpty()
          ? Optional.empty()
          : Optional.of(new Effect.Partition(new Cut.Links(links)));
    }
    return of(effect).flatMap(change).map(ends -> ends.in(effect));
  }

  private Effect in(Effect effect) {
    return switch (effect) {
      case Effect.Partition(Cut.OneWay cut) -> new Effect.Partition(new Cut.OneWay(from, to));
      case Effect.Clog clog -> new Effect.Clog(from, to);
      case MessageClog clog -> new MessageClog(from, to, clog.message());
      case Effect.Noise noise ->
          new Effect.Noise(
              from,
              to,
              noise.latency(),
              noise.loss(),
              noise.duplicate(),
              noise.corrupt(),
              noise.burst());
      case Effect.MessageFault fault ->
          new Effect.MessageFault(fault.fate(), from, to, fault.message(), fault.count());
      default -> throw new IllegalArgumentException("expected a fault on links, got " + effect);
    };
  }
}
