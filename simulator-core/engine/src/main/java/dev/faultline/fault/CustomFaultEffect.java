package dev.faultline.fault;

import dev.faultline.fault.Effects.Undo;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A kind of fault that is newer than the sealed {@link Effect}, implemented by a record. Its
 * methods and a component of type {@link Target} mean what they mean for an effect.
 *
 * <p>As an effect it is an {@link Effect.Noise} that overrides nothing and forwards its methods
 * here. A user's switch over effects therefore sees a network fault without consequences.
 */
public interface CustomFaultEffect {
  String kind();

  default String label(String names) {
    return kind() + " " + names;
  }

  default boolean isLasting() {
    return true;
  }

  Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver);

  default Effect asEffect() {
    return new Effect.Noise(
        RecordExtensions.NONE.with((Record) this).storedIn(List.of()),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the extension that an effect stands for, if any. */
  static Optional<CustomFaultEffect> of(Effect effect) {
    return effect instanceof Effect.Noise noise
        ? RecordExtensions.in(noise.from()).all(CustomFaultEffect.class).stream().findFirst()
        : Optional.empty();
  }

  /** Returns the record that has an effect's parameters: its extension, or else the effect. */
  static Record unwrap(Effect effect) {
    return of(effect).map(Record.class::cast).orElse((Record) effect);
  }

  /** The inverse of {@link #unwrap}. */
  static Effect wrap(Object parameters) {
    return parameters instanceof CustomFaultEffect extension
        ? extension.asEffect()
        : (Effect) parameters;
  }
}
