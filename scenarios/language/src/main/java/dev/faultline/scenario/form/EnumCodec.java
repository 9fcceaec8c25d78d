package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.Spelled;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/** Codec for one of a fixed set of words. */
public record EnumCodec<T>(SequencedMap<String, T> words) implements Codec<T> {
  public EnumCodec {
    words = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(words));
  }

  /** Returns the codec for an enum's constants, in kebab case: {@code before-sync}. */
  static <E extends Enum<E>> EnumCodec<E> of(Class<E> type) {
    SequencedMap<String, E> words = new LinkedHashMap<>();
    for (E constant : type.getEnumConstants()) {
      words.put(word(constant), constant);
    }
    return new EnumCodec<>(words);
  }

  private static String word(Enum<?> constant) {
    try {
      Spelled spelled =
          constant.getDeclaringClass().getField(constant.name()).getAnnotation(Spelled.class);
      return spelled != null
          ? spelled.value()
          : constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    } catch (NoSuchFieldException impossible) {
      throw new IllegalStateException(
          "cannot find the field of the enum constant " + constant.name(), impossible);
    }
  }

  public static EnumCodec<String> of(List<String> words) {
    SequencedMap<String, String> map = new LinkedHashMap<>();
    words.forEach(word -> map.put(word, word));
    return new EnumCodec<>(map);
  }

  @Override
  public String what() {
    return WordListFormatter.either(words.keySet());
  }

  @Override
  public T read(Value value) {
    String word = value.scalar(this, Kind.TEXT, Kind.NUMBER, Kind.BOOLEAN);
    T meaning = words.get(word);
    if (meaning == null) {
      throw value.unknownWord(what(), words.keySet());
    }
    return meaning;
  }

  @Override
  public Tree write(T value) {
    return words.entrySet().stream()
        .filter(entry -> entry.getValue().equals(value))
        .map(Map.Entry::getKey)
        .findFirst()
        .map(Tree::text)
        .orElseThrow();
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode schema = schemas.words(words.keySet());
    // YAML reads these two words as booleans.
    return words.containsKey("true") && words.containsKey("false")
        ? schemas.anyOf(List.of(schema, schemas.types(List.of("boolean"))))
        : schema;
  }
}
