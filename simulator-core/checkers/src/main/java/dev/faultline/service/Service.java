package dev.faultline.service;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Counted;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import java.lang.reflect.RecordComponent;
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
 * A client-facing API, independent of the protocol behind it: its operations, how a workload
 * generates them, and its sequential model. Services are stateless.
 *
 * <p>Found by name through {@link java.util.ServiceLoader}: list the class in {@code
 * META-INF/services/dev.faultline.service.Service}.
 */
@API(status = API.Status.STABLE)
public interface Service {
  /** Returns the name used in scenarios, such as {@code kv}. */
  String name();

  /** Returns a one-sentence description for users. */
  String about();

  /** Returns the kinds of operation in a fixed order; at least one of them writes. */
  List<Kind> kinds();

  /** Returns the sequential model for the linearizability check, if the service has one. */
  Optional<Model<?, ?, ?>> model();

  /**
   * Returns the type of its results, such as a record or a sealed interface, so that {@code check}
   * can read its histories. It is needed only if the {@link #model} does not declare that type.
   */
  default Optional<Class<?>> resultType() {
    return Optional.empty();
  }

  /** Returns the checkers for isolation levels and for models weaker than linearizability. */
  default List<HistoryChecker> checkers() {
    return List.of();
  }

  /**
   * Creates further checks that every history of this service must pass, such as {@code
   * bank/money-conserved}. Each instance checks one run.
   */
  default List<Validation> rules() {
    return List.of();
  }

  /**
   * Returns whether the first operation on a key fixes the result of all later ones, as in
   * single-decree consensus. A stalled system may then still answer for used keys, so recovery
   * probes and load need fresh keys.
   */
  default boolean usesUpKeys() {
    return false;
  }

  /**
   * Returns the default server-side service time of an operation; empty if the operations do not
   * call {@link Chooser#work}.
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

  /**
   * Returns the default share of each kind of operation in a workload; the shares add up to 100%.
   */
  default SortedMap<String, Share> defaultMix() {
    SortedMap<String, Share> mix = new TreeMap<>();
    kinds().forEach(kind -> mix.put(kind.name(), kind.share()));
    return Collections.unmodifiableSortedMap(mix);
  }

  /**
   * Returns the kind of operation with this name.
   *
   * @throws IllegalArgumentException when there is none; the message names those that exist
   */
  default Kind kind(String name) {
    for (Kind kind : kinds()) {
      if (kind.name().equals(name)) {
        return kind;
      }
    }
    throw OperationStringCodec.unknownKind(this, name);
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
    throw new ClassCastException(operation + " is not an operation of the service " + name());
  }

  /**
   * The name of the kind of an operation.
   *
   * @throws ClassCastException when the operation belongs to another service
   */
  default String kindOf(Record operation) {
    return kind(operation).name();
  }

  /** Returns whether the operation is read-only. */
  default boolean readsOnly(Record operation) {
    return kind(operation).readsOnly();
  }

  /**
   * Creates an operation from string values for its fields.
   *
   * @param kind the name of one of {@link #kinds}
   * @param fields a value for each of its fields and for nothing else
   * @throws IllegalArgumentException when the kind is unknown, or a field is missing or unknown;
   *     the message says what was expected
   */
  default Record operation(String kind, Map<String, String> fields) {
    return OperationStringCodec.operation(kind(kind), fields);
  }

  /**
   * Returns an operation's fields as strings, in order, omitting absent optional fields.
   *
   * @throws ClassCastException when the operation belongs to another service
   */
  default SequencedMap<String, String> fields(Record operation) {
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    kind(operation)
        .values(operation)
        .forEach((name, value) ->
            OperationStringCodec.of(value).ifPresent(text -> texts.put(name, text)));
    return Collections.unmodifiableSequencedMap(texts);
  }

  /**
   * Creates an operation from these arguments, ignoring those that its kind does not use.
   *
   * @param kind the name of one of {@link #kinds}
   * @param key what it works on
   * @param uniqueValue what it writes; no other operation of the run writes the same
   * @param expectedValue what a compare-and-set expects to find
   * @throws IllegalArgumentException when the kind is unknown
   */
  default Record draw(String kind, String key, String uniqueValue, String expectedValue) {
    return kind(kind).draw(new FixedArgumentChooser(key, uniqueValue, expectedValue));
  }

  /**
   * Returns shrink candidates for an operation: operations of kinds whose fields are a subset of
   * its own, and copies with smaller values.
   */
  default List<Record> simpler(Record operation) {
    return OperationShrinker.candidates(operation, this);
  }

  /** Returns the text that the operation writes or appends: its last non-key string field. */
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
   * A kind of operation. The components of its record are its fields; {@link About} documents them
   * and the record, and {@link Key} marks the keys.
   *
   * @param name {@code put}
   * @param type the record class of its operations
   * @param readsOnly whether its operations never change the state
   * @param share its default share of a workload's operations
   * @param drawn generates an operation of this kind
   */
  record Kind(
      String name,
      Class<? extends Record> type,
      boolean readsOnly,
      Share share,
      Function<Chooser, ? extends Record> drawn) {
    /** Creates a kind of operation that only reads. */
    public static <R extends Record> Kind reading(
        String name, Class<R> type, Share share, Function<Chooser, R> drawn) {
      return new Kind(name, type, true, share, drawn);
    }

    /** Creates a kind of operation that can change the state. */
    public static <R extends Record> Kind writing(
        String name, Class<R> type, Share share, Function<Chooser, R> drawn) {
      return new Kind(name, type, false, share, drawn);
    }

    /** Generates an operation of this kind. */
    public Record draw(Chooser choose) {
      return drawn.apply(choose);
    }

    /** Returns a one-sentence description for users. */
    public String about() {
      return OperationStringCodec.about(type);
    }

    /** Returns the fields of its operations, in order. */
    public List<Field> fields() {
      return RecordShape.of(type).components().stream().map(Field::of).toList();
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
   * @param about a short description for users
   * @param type of its values
   * @param isKey whether it holds the operation's key
   */
  record Field(String name, String about, Class<?> type, boolean isKey) {
    private static Field of(RecordComponent component) {
      return new Field(
          RecordShape.key(component),
          OperationStringCodec.about(component),
          component.getType(),
          component.isAnnotationPresent(Key.class));
    }
  }
}
