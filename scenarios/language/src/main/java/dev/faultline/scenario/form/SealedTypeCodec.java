package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.About;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a sealed interface of records, each tagged with its name in lower camel case. A record
 * without components is just the tag. Otherwise the tag maps to the single component, {@code {
 * weighted: { n1: 3, n2: 1 } }}, or to all components, {@code { grid: { rows: 2, columns: 3 } }}.
 */
record SealedTypeCodec<T>(String name, EnumCodec<T> words, OneOfCodec<T> mappings)
    implements Codec<T> {
  /** Returns the codec for a sealed interface, which must permit only records. */
  static <T> SealedTypeCodec<T> of(Class<T> type, Codecs codecs) {
    SequencedMap<String, T> words = new LinkedHashMap<>();
    OneOfCodec<T> mappings = OneOfCodec.of("a mapping of one key");
    for (Class<?> permitted : type.getPermittedSubclasses()) {
      if (!permitted.isRecord()) {
        throw new IllegalStateException(
            "scenarios cannot represent values of the type " + permitted);
      }
      RecordCodec<?> record = codecs.record(permitted.asSubclass(Record.class));
      if (record.names().isEmpty()) {
        words.put(word(permitted), type.cast(record.make()));
      } else {
        mappings =
            mappings.or(
                word(permitted), about(permitted), permitted::isInstance, values(type, record));
      }
    }
    return new SealedTypeCodec<>(type.getSimpleName(), new EnumCodec<>(words), mappings);
  }

  private static String word(Class<?> type) {
    String simple = type.getSimpleName();
    return Character.toLowerCase(simple.charAt(0)) + simple.substring(1);
  }

  static String about(Class<?> type) {
    About about = type.getAnnotation(About.class);
    return about == null ? "" : about.value();
  }

  private static <T, R extends Record> Codec<T> values(Class<T> type, RecordCodec<R> record) {
    Codec<R> values = record.names().size() == 1 ? only(record) : record;
    return values.as(type::cast, value -> record.type().cast(value));
  }

  /** Returns the codec that writes a one-component record as just that component. */
  private static <R extends Record> Codec<R> only(RecordCodec<R> record) {
    String key = record.names().getFirst();
    return record
        .codec(key)
        .as(value -> record.make(value), made -> Objects.requireNonNull(record.get(key, made)));
  }

  @Override
  public String what() {
    List<String> all = new ArrayList<>(words.words().keySet());
    mappings.keys().forEach(key -> all.add("{ " + key + ": … }"));
    return WordListFormatter.either(all);
  }

  @Override
  public T read(Value value) {
    if (value.tree() instanceof Tree.Mapping) {
      return mappings.read(value);
    }
    // A valid tag that only lacks its value gets no spelling hint.
    if (!(value.tree() instanceof Scalar tag)
        || tag.kind() != Kind.TEXT
        || mappings.keys().contains(tag.text())) {
      throw value.expected(what());
    }
    if (!words.words().containsKey(tag.text())) {
      List<String> tags = new ArrayList<>(words.words().keySet());
      tags.addAll(mappings.keys());
      throw value.unknownWord(what(), tags);
    }
    return words.read(value);
  }

  @Override
  public Tree write(T value) {
    return words.words().containsValue(value) ? words.write(value) : mappings.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.named(name, () -> schemas.anyOf(words, mappings));
  }
}
