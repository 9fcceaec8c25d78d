package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.ClassValues;
import dev.faultline.values.CommonConfigKey;
import dev.faultline.values.OneOrMany;
import dev.faultline.values.OnlyOne;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.PropertySection;
import dev.faultline.values.RecordShape;
import dev.faultline.values.RelativeToScenario;
import dev.faultline.values.UnknownKeyHint;
import dev.faultline.values.WithoutKey;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a record: a mapping with a key for each component. The key is the component's name,
 * unless {@link dev.faultline.values.Spelled} gives another. Optional components and those with a
 * default can be omitted. An empty optional is not written, nor is an empty list whose default is
 * empty.
 *
 * <p>A <em>section</em> is a component whose type has {@link dev.faultline.values.Defaults}. Its
 * omitted keys come from the enclosing record's default, if that enables the section. A disabled
 * section is written as {@code false}, because the default may enable it.
 */
public final class RecordCodec<R extends Record> implements Codec<R> {
  private static final ClassValue<Layout> LAYOUTS = ClassValues.of(Layout::of);

  /** Whether a class is that of a section, which does not depend on the scenario. */
  private static final ClassValue<Boolean> SECTIONS =
      ClassValues.of(type ->
          type.isRecord()
              && RecordShape.defaults(type).isPresent()
              && new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of())).of((Type) type)
                  instanceof RecordCodec);

  private final Class<R> type;
  private final RecordShape shape;
  private final Codecs codecs;
  private final Layout layout;

  /** Has the defaults of the keys that are not in {@link #defaults}. */
  private final @Nullable R usual;

  private final Map<String, Codec<?>> customCodecs = new HashMap<>();
  private final Map<String, Object> defaults = new HashMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private final List<String> otherKeys = new ArrayList<>();
  private final Map<String, Object> alreadyRead = new HashMap<>();

  /**
   * A component of a record class.
   *
   * @param index its index in the {@link RecordShape}
   * @param key its documented key
   * @param valueType its type, without an enclosing {@link Optional}
   */
  private record Component(RecordComponent declared, int index, String key, Type valueType) {
    boolean isOptional() {
      return declared.getType() == Optional.class;
    }
  }

  /** The components of a record class and their keys, which are slow to find by reflection. */
  private record Layout(List<Component> components, List<String> keys) {
    static Layout of(Class<?> type) {
      List<Component> components = new ArrayList<>();
      List<RecordComponent> all = RecordShape.of(type).components();
      for (int index = 0; index < all.size(); index++) {
        RecordComponent declared = all.get(index);
        if (declared.isAnnotationPresent(WithoutKey.class)) {
          continue;
        }
        String key = RecordShape.key(declared);
        components.add(new Component(declared, index, key, AcceptedConfigKeys.valueType(declared)));
      }
      return new Layout(List.copyOf(components), components.stream().map(Component::key).toList());
    }

    Component component(String key) {
      int index = keys.indexOf(key);
      if (index < 0) {
        throw new NoSuchElementException(key);
      }
      return components.get(index);
    }
  }

  /** Creates the codec; omitted keys take their values from {@code usual}, if there is one. */
  RecordCodec(Class<R> type, @Nullable R usual, Codecs codecs) {
    this.type = type;
    this.usual = usual;
    this.shape = RecordShape.of(type);
    this.codecs = codecs;
    this.layout = LAYOUTS.get(type);
  }

  public RenamedScenarioKeys renamed() {
    return RenamedScenarioKeys.of(type());
  }

  public RecordCodec<R> orElse(String key, Object value) {
    defaults.put(key, value);
    return this;
  }

  /** Sets the value of a key that the caller has read, because other keys depend on it. */
  public RecordCodec<R> alreadyRead(String key, Object value) {
    alreadyRead.put(key, value);
    return this;
  }

  /** Marks a key as optional in the schema; the caller supplies its default when reading. */
  public RecordCodec<R> leftOut(String key) {
    leftOut.add(key);
    return this;
  }

  /** Accepts keys that are no components; the caller reads and writes them. */
  public RecordCodec<R> alsoAccepting(List<String> keys) {
    otherKeys.addAll(keys);
    return this;
  }

  /** Sets the codec of a key, in place of the default codec for its type. */
  public RecordCodec<R> with(String key, Codec<?> codec) {
    customCodecs.put(key, codec);
    return this;
  }

  @Override
  public String what() {
    return "{ " + String.join(", ", names()) + " }";
  }

  /** Checks a mapping for unknown keys. */
  public Keys keys(Value value) {
    Value resolved =
        propertyKeys()
            .map(keys -> keys.resolve(value))
            .orElseGet(() -> UnsimulatedKeys.without(value, declared()));
    List<String> known = new ArrayList<>(names());
    known.addAll(otherKeys);
    return Keys.of(
        resolved,
        known,
        this,
        key ->
            hint(key).or(() -> nearestOtherKey(key).map(near -> "did you mean '" + near + "'?")));
  }

  /** Returns the paths of the settings that the keys of a valid record's sections confirm. */
  public List<String> confirmedSettings(Value value) {
    List<String> paths = new ArrayList<>();
    for (String name : names()) {
      value
          .get(name)
          .filter(section ->
              !(section.tree() instanceof Tree.Scalar none && none.kind() == Tree.Kind.NOTHING))
          .flatMap(section ->
              nested(name).flatMap(RecordCodec::propertyKeys).map(keys -> keys.confirmed(section)))
          .ifPresent(keys -> keys.forEach(key -> paths.add(name + "." + key)));
    }
    return paths;
  }

  public boolean isPropertySection() {
    return PropertySection.class.isAssignableFrom(type);
  }

  public AcceptedConfigKeys declared() {
    return AcceptedConfigKeys.of(type);
  }

  /** Returns the alias or unsimulated key that an unknown key is closer to than to any setting. */
  private Optional<String> nearestOtherKey(String key) {
    List<String> others = declared().otherKeys();
    return SpellingSuggester.nearest(key, Stream.concat(names().stream(), others.stream()).toList())
        .filter(others::contains);
  }

  Optional<PropertySectionReader> propertyKeys() {
    return isPropertySection()
        ? RecordShape.defaults(type)
            .map(usual ->
                new PropertySectionReader(
                    names(), declared(), ((PropertySection) usual).catalog(), codecs.folder()))
        : Optional.empty();
  }

  /**
   * Returns the {@link UnknownKeyHint} of this record, or of an inlined one, for an unknown key.
   * The hint for a common key applies to its synonyms too.
   */
  public Optional<String> hint(String key) {
    return declaredHint(key)
        .or(() -> CommonConfigKey.meantBy(key).flatMap(common -> declaredHint(common.key())));
  }

  private Optional<String> declaredHint(String key) {
    return layout.components().stream()
        .map(component -> component.declared().getDeclaringRecord())
        .distinct()
        .flatMap(declaring -> Stream.of(declaring.getAnnotationsByType(UnknownKeyHint.class)))
        .filter(hint -> List.of(hint.keys()).contains(key))
        .map(UnknownKeyHint::advice)
        .findFirst();
  }

  @Override
  public R read(Value value) {
    Keys keys = keys(value);
    Object[] values = new Object[shape.size()];
    for (Component component : layout.components()) {
      values[component.index()] = read(component, keys);
    }
    for (int index = 0; index < values.length; index++) {
      if (values[index] == null) {
        values[index] = withoutKey(index);
      }
    }
    return keys.mapping().checked(() -> make(values));
  }

  private Object withoutKey(int index) {
    Object known = alreadyRead.get(shape.key(index));
    return known != null
        ? known
        : Objects.requireNonNull(shape.read(Objects.requireNonNull(usual), index));
  }

  private Object read(Component component, Keys keys) {
    String key = component.key();
    Object known = alreadyRead.get(key);
    if (known != null) {
      return known;
    }
    Codec<Object> codec = codec(component);
    refuseList(component.declared(), keys.mapping().get(key));
    Optional<Object> given = keys.read(key, codec);
    if (given.isPresent()) {
      return component.isOptional() && !isSection(component) ? given : given.get();
    }
    Object otherwise = defaultValue(component);
    if (otherwise == null && !component.isOptional()) {
      throw keys.missing(key, codec.what());
    }
    if (otherwise instanceof Path path
        && component.declared().isAnnotationPresent(RelativeToScenario.class)) {
      return codecs.folder().toAbsolutePath().resolve(path).normalize();
    }
    return otherwise == null ? Optional.empty() : otherwise;
  }

  /** Returns the value of an omitted key; null if there is none, or it is an empty optional. */
  private @Nullable Object defaultValue(Component component) {
    Object stated = defaults.get(component.key());
    if (stated != null || usual == null) {
      return stated;
    }
    Object value = get(component, usual);
    return Optional.empty().equals(value) ? null : value;
  }

  private static void refuseList(RecordComponent component, Optional<Value> given) {
    if (given.isPresent()
        && given.get().tree() instanceof Tree.Sequence
        && component.isAnnotationPresent(OnlyOne.class)) {
      throw given
          .get()
          .error(
              "expected one value, got a list; " + component.getAnnotation(OnlyOne.class).value());
    }
  }

  @Override
  public Tree write(R record) {
    List<Entry> entries = new ArrayList<>();
    for (Component component : layout.components()) {
      Object value = get(component, record);
      Object given = isSection(component) ? value : unwrap(value);
      if (given != null
          && !(codec(component).isEmpty(given) && given.equals(defaultValue(component)))) {
        entries.add(Tree.entry(component.key(), codec(component).write(given)));
      }
    }
    return Tree.mapping(entries);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.record(this);
  }

  public Class<R> type() {
    return type;
  }

  boolean isRequired(String key) {
    return !component(key).isOptional()
        && defaultValue(component(key)) == null
        && !leftOut.contains(key);
  }

  /** Returns the codec of a key, without the {@link Optional} unless the key is a section. */
  public Codec<Object> codec(String key) {
    return codec(component(key));
  }

  /** Returns the codec of a nested section; empty if the key is not a section. */
  public Optional<RecordCodec<?>> section(String key) {
    Component component = component(key);
    return isSection(component)
        ? Optional.of((RecordCodec<?>) codecs.of(component.valueType()))
        : Optional.empty();
  }

  /** Returns the codec of a key that is written as a record's keys, whether a section or not. */
  public Optional<RecordCodec<?>> nested(String key) {
    Codec<?> codec = codec(key);
    return codec instanceof RecordCodec<?> inner ? Optional.of(inner) : section(key);
  }

  /** Returns the codec of the entries of a key that maps the user's names to records. */
  public Optional<RecordCodec<?>> named(String key) {
    Codec<?> codec = codec(key);
    return codec instanceof NamedValuesCodec<?> names
            && names.item() instanceof RecordCodec<?> entry
        ? Optional.of(entry)
        : Optional.empty();
  }

  /** Returns the class of a key's values; for an {@link Optional}, the wrapped class. */
  public Class<?> valueClass(String key) {
    return valueClass(declaration(key));
  }

  static Class<?> valueClass(RecordComponent component) {
    Type type = AcceptedConfigKeys.valueType(component);
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return MethodType.methodType((Class<?>) raw).wrap().returnType();
  }

  Optional<Tree> defaultOf(String key) {
    Object value = defaultValue(component(key));
    return Optional.ofNullable(isSection(component(key)) ? value : unwrap(value))
        .map(codec(key)::write);
  }

  RecordComponent declaration(String key) {
    return component(key).declared();
  }

  private Component component(String key) {
    return layout.component(key);
  }

  public List<String> names() {
    return layout.keys();
  }

  // The cast is safe, because a component's codec handles values of the component's type.
  @SuppressWarnings("unchecked")
  private Codec<Object> codec(Component component) {
    Codec<?> own = customCodecs.get(component.key());
    return (Codec<Object>) (own != null ? own : defaultCodec(component));
  }

  private Codec<?> propertyCodec(RecordComponent component, Codec<?> typed) {
    Codec<?> own = PropertyValueCodec.of(component, valueClass(component), typed);
    return RecordShape.defaults(type)
        .flatMap(usual -> ((PropertySection) usual).catalog().syntaxOf(valueClass(component)))
        .<Codec<?>>map(syntax -> new RealSystemSyntaxCodec<>(own, syntax))
        .orElse(own);
  }

  private Codec<?> defaultCodec(Component component) {
    RecordComponent declared = component.declared();
    if (declared.isAnnotationPresent(OneOrMany.class)) {
      Type item = ((ParameterizedType) declared.getGenericType()).getActualTypeArguments()[0];
      return Codecs.anyNumberOf(codecs.of(item));
    }
    if (declared.isAnnotationPresent(RelativeToScenario.class)) {
      return new PathCodec(codecs.folder(), /* isInput= */ false);
    }
    Codec<?> codec = codecs.of(component.valueType());
    if (!isSection(component)) {
      if (isPropertySection()) {
        return propertyCodec(declared, codec);
      }
      PlainUnit unit = declared.getAnnotation(PlainUnit.class);
      return unit == null
          ? codec
          : new DefaultUnitCodec<>(codec, valueClass(declared) == Duration.class, unit.value());
    }
    RecordCodec<?> keys =
        unwrap(defaultValue(component)) instanceof Record inherited
            ? codecs.record(inherited)
            : (RecordCodec<?>) codec;
    return component.isOptional() ? new OptionalSectionCodec<>(keys) : keys;
  }

  private boolean isSection(Component component) {
    return !customCodecs.containsKey(component.key())
        && component.valueType() instanceof Class<?> raw
        && SECTIONS.get(raw);
  }

  private static @Nullable Object unwrap(@Nullable Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  @Nullable Object get(String key, Record record) {
    return get(component(key), record);
  }

  private @Nullable Object get(Component component, Record record) {
    return shape.readAsDeclared(record, component.index());
  }

  /** Creates the record. Only an {@link IllegalArgumentException} means that a value is invalid. */
  R make(@Nullable Object... components) {
    try {
      return type.cast(shape.make(components));
    } catch (IllegalArgumentException invalid) {
      throw invalid;
    } catch (RuntimeException e) {
      throw new IllegalStateException("cannot construct an instance of " + type, e);
    }
  }
}
