package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Counted;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Semantics;
import dev.faultline.values.Share;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * What clients see, whichever protocol is underneath: which operations there are, how a workload
 * draws them, and what a correct copy would answer. Services hold no state.
 *
 * <p>Found by name through {@link java.util.ServiceLoader}: list the class in {@code
 * META-INF/services/dev.faultline.service.Service}.
 */
@API(status = API.Status.STABLE)
public interface Service {
  /** The name in scenarios: {@code kv}. */
  String name();

  /** One sentence for people. */
  String about();

  /** The kinds of operation, always in the same order; one of them at least writes. */
  List<Kind> kinds();

  /**
   * What one copy of the service does: histories are judged for whether one could explain them;
   * empty for a service without a sequential meaning.
   */
  Optional<Model<?, ?, ?>> model();

  /**
   * What else every history keeps to, whatever the system: {@code bank/money-conserved}. Each
   * judges one run.
   */
  default List<Validation> rules() {
    return List.of();
  }

  /**
   * Does the first operation on a key settle what all later ones find? Then a system that has
   * stopped working may still answer for keys that were used: what is to show that it works, or is
   * to load it, needs keys of its own.
   */
  default boolean usesUpKeys() {
    return false;
  }

  /**
   * How much work an operation is for a server, unless a workload says otherwise; empty for a
   * service whose operations do not ask {@link Chooser#work}.
   */
  default Optional<Distribution> usualWork() {
    return Optional.empty();
  }

  /** The {@linkplain Counted#businessOutcome business outcomes} that its results can have. */
  default List<BusinessOutcome> businessOutcomes() {
    return List.of();
  }

  /** Whether a result can be a {@linkplain Counted#operationClass refusal}. */
  default boolean refuses() {
    return businessOutcomes().contains(BusinessOutcome.REFUSED);
  }

  /** The share of each kind in a workload that does not say otherwise; together 100%. */
  default SortedMap<String, Share> defaultMix() {
    SortedMap<String, Share> mix = new TreeMap<>();
    kinds().forEach(kind -> mix.put(kind.name(), kind.share()));
    return Collections.unmodifiableSortedMap(mix);
  }

  /** The default mix of a version of simulated behaviour: stored runs may leave theirs out. */
  default SortedMap<String, Share> defaultMix(Semantics semantics) {
    return defaultMix();
  }

  /**
   * The kind of that name.
   *
   * @throws IllegalArgumentException when there is none; the message names those that exist
   */
  default Kind kind(String name) {
    for (Kind kind : kinds()) {
      if (kind.name().equals(name)) {
        return kind;
      }
    }
    throw Texts.unknownKind(this, name);
  }

  /**
   * The kind of an operation.
   *
   * @throws ClassCastException when the operation belongs to another service
   */
  default Kind kind(Record operation) {
    for (Kind kind : kinds()) {
      if (kind.type().isInstance(operation)) {
        return kind;
      }
    }
    throw new ClassCastException(name() + " has no operation such as " + operation);
  }

  /**
   * The name of the kind of an operation.
   *
   * @throws ClassCastException when the operation belongs to another service
   */
  default String kindOf(Record operation) {
    return kind(operation).name();
  }

  /** Does the operation only read? Then it cannot change what others see. */
  default boolean readsOnly(Record operation) {
    return kind(operation).readsOnly();
  }

  /**
   * Makes an operation whose fields are texts.
   *
   * @param kind the name of one of {@link #kinds}
   * @param fields a value for each of its fields and for nothing else
   * @throws IllegalArgumentException when the kind is unknown, or a field is missing or unknown;
   *     the message says what was expected
   */
  default Record operation(String kind, Map<String, String> fields) {
    return Texts.operation(kind(kind), fields);
  }

  /**
   * The fields of an operation in their order, as texts, but for optional ones that it leaves out.
   *
   * @throws ClassCastException when the operation belongs to another service
   */
  default SequencedMap<String, String> fields(Record operation) {
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    kind(operation)
        .values(operation)
        .forEach((name, value) -> Texts.of(value).ifPresent(text -> texts.put(name, text)));
    return Collections.unmodifiableSequencedMap(texts);
  }

  /**
   * Makes an operation about these; what its kind has no use for is ignored.
   *
   * @param kind the name of one of {@link #kinds}
   * @param key what it works on
   * @param uniqueValue what it writes; no other operation of the run writes the same
   * @param expectedValue what a compare-and-set expects to find
   * @throws IllegalArgumentException when the kind is unknown
   */
  default Record draw(String kind, String key, String uniqueValue, String expectedValue) {
    return kind(kind).draw(new Chosen(key, uniqueValue, expectedValue));
  }

  /**
   * Simpler operations that may show the same bug, for whoever makes a failure small: of kinds that
   * say no more than this one, or with less in it.
   */
  default List<Record> simpler(Record operation) {
    return Simpler.than(operation, this);
  }

  /** What the operation writes, or adds, if it writes text: the last field that is no key. */
  default Optional<String> written(Record operation) {
    Kind kind = kind(operation);
    return kind.readsOnly()
        ? Optional.empty()
        : kind.fields().reversed().stream()
            .filter(field -> field.type() == String.class && !field.isKey())
            .map(field -> Objects.requireNonNull(fields(operation).get(field.name())))
            .findFirst();
  }

  /**
   * A kind of operation. The components of its record are its fields: {@link About} says what they
   * and the record are, {@link Key} which of them name what it works on.
   *
   * @param name {@code put}
   * @param type its operations
   * @param readsOnly can none of them change what others see?
   * @param share how many of the operations are of this kind, unless a workload says otherwise
   * @param drawn makes an operation of a generated workload
   */
  record Kind(
      String name,
      Class<? extends Record> type,
      boolean readsOnly,
      Share share,
      Function<Chooser, ? extends Record> drawn) {
    /** A kind that only reads. */
    public static <R extends Record> Kind reading(
        String name, Class<R> type, Share share, Function<Chooser, R> drawn) {
      return new Kind(name, type, true, share, drawn);
    }

    /** A kind that can change what others see. */
    public static <R extends Record> Kind writing(
        String name, Class<R> type, Share share, Function<Chooser, R> drawn) {
      return new Kind(name, type, false, share, drawn);
    }

    /** Makes an operation of a generated workload. */
    public Record draw(Chooser choose) {
      return drawn.apply(choose);
    }

    /** One sentence for people. */
    public String about() {
      return Texts.about(type);
    }

    /** What it takes, in order. */
    public List<Field> fields() {
      return Arrays.stream(type.getRecordComponents()).map(Field::of).toList();
    }

    /** The values of an operation's fields, in their order. */
    public SequencedMap<String, Object> values(Record operation) {
      RecordShape shape = RecordShape.of(type);
      SequencedMap<String, Object> values = new LinkedHashMap<>();
      for (int i = 0; i < shape.size(); i++) {
        values.put(shape.key(i), Objects.requireNonNull(shape.read(operation, i)));
      }
      return Collections.unmodifiableSequencedMap(values);
    }
  }

  /**
   * One input of a kind of operation.
   *
   * @param name {@code key}
   * @param about a few words for people
   * @param type of its values
   * @param isKey does it name what the operation works on?
   */
  record Field(String name, String about, Class<?> type, boolean isKey) {
    private static Field of(RecordComponent component) {
      return new Field(
          RecordShape.key(component),
          Texts.about(component),
          component.getType(),
          component.isAnnotationPresent(Key.class));
    }
  }
}
