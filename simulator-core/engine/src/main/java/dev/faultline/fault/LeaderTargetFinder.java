package dev.faultline.fault;

import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the targets that need to know the leader. */
public final class LeaderTargetFinder {

  private LeaderTargetFinder() {}

  /** Returns whether any part of an effect names the leader or a follower. */
  public static boolean areIn(Effect effect) {
    return contains(effect);
  }

  private static boolean contains(@Nullable Object part) {
    return switch (part) {
      case Target target -> target instanceof Target.Leader || target instanceof Target.Follower;
      case List<?> list -> list.stream().anyMatch(LeaderTargetFinder::contains);
      case Optional<?> optional -> contains(optional.orElse(null));
      case Record record -> {
        RecordShape shape = RecordShape.of(record.getClass());
        yield IntStream.range(0, shape.size()).anyMatch(i -> contains(shape.read(record, i)));
      }
      case null, default -> false;
    };
  }
}
