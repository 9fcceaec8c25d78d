package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** A YAML mapping that has been checked for unknown keys. */
public final class Keys {
  /** An unknown-key error lists more valid keys than this only if it has no spelling hint. */
  private static final int MAX_LISTED = 8;

  private final Value mapping;

  private Keys(Value mapping) {
    this.mapping = mapping;
  }

  /**
   * Checks the keys of a mapping.
   *
   * @param codec the mapping's codec, for the error if the value is not a mapping
   * @throws InputException when the value is not a mapping, or a key is unknown
   */
  public static Keys of(Value mapping, Collection<String> known, Codec<?> codec) {
    return of(mapping, known, codec, key -> Optional.empty());
  }

  /** Like {@link #of(Value, Collection, Codec)}, with special advice for some unknown keys. */
  static Keys of(
      Value mapping,
      Collection<String> known,
      Codec<?> codec,
      Function<String, Optional<String>> hints) {
    if (!(mapping.tree() instanceof Mapping tree)) {
      throw mapping.expected(codec.what());
    }
    for (Entry entry : tree.entries()) {
      if (!known.contains(entry.key())) {
        String advice =
            hints
                .apply(entry.key())
                .map(hint -> "; " + hint)
                .orElseGet(() -> advice(entry.key(), known));
        throw new InputException(
            entry.place(), mapping.child(entry.key()) + ": unknown key" + advice);
      }
    }
    return new Keys(mapping);
  }

  private static String advice(String key, Collection<String> known) {
    String hint = SpellingSuggester.hint(key, known);
    String all =
        hint.isEmpty() || known.size() <= MAX_LISTED
            ? ", expected " + WordListFormatter.either(known)
            : "";
    return all + hint;
  }

  /** Returns the mapping itself, for errors about it as a whole. */
  public Value mapping() {
    return mapping;
  }

  public Optional<Value> get(String key) {
    return mapping.get(key);
  }

  public <T> Optional<T> read(String key, Codec<T> codec) {
    return get(key).map(codec::read);
  }

  public <T> T require(String key, Codec<T> codec) {
    return codec.read(get(key).orElseThrow(() -> missing(key, codec.what())));
  }

  /** Returns the error for a missing required key, positioned at the mapping. */
  public InputException missing(String key, String what) {
    return new InputException(
        mapping.tree().place(), mapping.child(key) + ": expected " + what + ", got nothing");
  }
}
