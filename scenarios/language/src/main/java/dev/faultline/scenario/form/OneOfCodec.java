package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.About;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a tagged union, whose only key is the tag: {@code { isolate: leader }}. */
public final class OneOfCodec<T> implements Codec<T> {
  private final String what;
  private final List<Alternative<T>> alternatives;

  private OneOfCodec(String what, List<Alternative<T>> alternatives) {
    this.what = what;
    this.alternatives = alternatives;
  }

  public static <T> OneOfCodec<T> of(String what) {
    return new OneOfCodec<>(what, List.of());
  }

  /** Returns a copy with an alternative for a class, described by its {@link About} annotation. */
  public <V extends T> OneOfCodec<T> or(String key, Class<V> type, Codec<V> codec) {
    return or(key, SealedTypeCodec.about(type), type, codec);
  }

  /** Returns a copy with an alternative for the instances of a class. */
  public <V extends T> OneOfCodec<T> or(String key, String about, Class<V> type, Codec<V> codec) {
    return or(key, about, type::isInstance, codec.as(value -> value, type::cast));
  }

  /** Returns a copy with an alternative for the values that a predicate accepts. */
  public OneOfCodec<T> or(String key, String about, Predicate<T> holds, Codec<T> codec) {
    List<Alternative<T>> more = new ArrayList<>(alternatives);
    more.add(new Alternative<>(key, about, holds, codec));
    return new OneOfCodec<>(what, List.copyOf(more));
  }

  @Override
  public String what() {
    return what;
  }

  public List<String> keys() {
    return alternatives.stream().map(Alternative::key).toList();
  }

  /** Returns the description of each alternative by key, in order. */
  public SequencedMap<String, String> abouts() {
    SequencedMap<String, String> abouts = new LinkedHashMap<>();
    alternatives.forEach(one -> abouts.put(one.key(), one.about()));
    return Collections.unmodifiableSequencedMap(abouts);
  }

  @Override
  public T read(Value value) {
    return readOnly(Keys.of(value, keys(), this));
  }

  /** Reads the single alternative that is present among the keys, and ignores other keys. */
  public T readOnly(Keys keys) {
    List<Alternative<T>> present =
        alternatives.stream().filter(one -> keys.get(one.key()).isPresent()).toList();
    if (present.size() != 1) {
      throw keys.mapping()
          .error(
              "expected exactly one of "
                  + WordListFormatter.either(keys())
                  + ", got "
                  + named(present));
    }
    Alternative<T> only = present.getFirst();
    return keys.require(only.key(), only.codec());
  }

  private static <T> String named(List<Alternative<T>> present) {
    return present.isEmpty()
        ? "none"
        : String.join(" and ", present.stream().map(Alternative::key).toList());
  }

  @Override
  public Tree write(T value) {
    return Tree.mapping(List.of(entry(value)));
  }

  /** Writes a value as the key and value of its alternative. */
  public Entry entry(T value) {
    for (Alternative<T> alternative : alternatives) {
      if (alternative.holds().test(value)) {
        return Tree.entry(alternative.key(), alternative.codec().write(value));
      }
    }
    throw new IllegalStateException("no codec can write the value " + value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode schema = schemas.closedObject(properties(schemas), List.of());
    return schema.put("minProperties", 1).put("maxProperties", 1);
  }

  /** Returns the schema properties of all alternatives, for an object that has one of them. */
  public ObjectNode properties(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (Alternative<T> one : alternatives) {
      ObjectNode schema = schemas.described(one.about(), one.codec().schema(schemas));
      // Two services can have an operation of the same name.
      if (properties.get(one.key()) instanceof ObjectNode namesake) {
        schema = schemas.anyOf(List.of(namesake, schema));
      }
      properties.set(one.key(), schema);
    }
    return properties;
  }

  private record Alternative<T>(String key, String about, Predicate<T> holds, Codec<T> codec) {}
}
