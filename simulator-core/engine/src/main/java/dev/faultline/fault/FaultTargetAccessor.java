package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the {@link Target} of an {@link Effect}, at any depth of its record. */
final class FaultTargetAccessor {
  private FaultTargetAccessor() {}

  static Optional<Target> target(Effect effect) {
    return Optional.ofNullable(in(effect));
  }

  private static @Nullable Target in(@Nullable Object value) {
    if (value instanceof Target target) {
      return target;
    }
    // A fault on links has a target at each end, and none of its own.
    if (value instanceof Record record && !(value instanceof LinkEnd)) {
      RecordShape shape = RecordShape.of(record.getClass());
      for (int i = 0; i < shape.size(); i++) {
        Target target = in(shape.read(record, i));
        if (target != null) {
          return target;
        }
      }
    }
    return null;
  }

  /** Returns the effect with a {@link Target.Reporter} target replaced by the given node. */
  static Effect atReporter(Effect effect, NodeId reporter) {
    if (!LinkEnds.targets(effect).contains(new Target.Reporter())) {
      return effect.isAimedAt(new Target.Reporter()) ? at(effect, List.of(reporter)) : effect;
    }
    UnaryOperator<LinkEnd> bind =
        end ->
            end.equals(new LinkEnd.Selected(new Target.Reporter()))
                ? new LinkEnd.Selected(new Target.Named(List.of(reporter)))
                : end;
    return LinkEnds.replace(
            effect,
            ends -> Optional.of(new LinkEnds(bind.apply(ends.from()), bind.apply(ends.to()))))
        .orElseThrow();
  }

  /** Returns the effect with its target, if any, replaced by these nodes. */
  static Effect at(Effect effect, List<NodeId> nodes) {
    return target(effect).isEmpty() ? effect : at(effect, new Target.Named(nodes));
  }

  static Effect at(Effect effect, Target target) {
    return (Effect) replaced(effect, target);
  }

  private static Object replaced(Object value, Target target) {
    if (value instanceof Target) {
      return target;
    }
    if (in(value) == null) {
      return value;
    }
    RecordShape shape = RecordShape.of(value.getClass());
    @Nullable Object[] components = new Object[shape.size()];
    for (int i = 0; i < components.length; i++) {
      Object component = shape.read(value, i);
      components[i] = component == null ? null : replaced(component, target);
    }
    return shape.make(components);
  }
}
