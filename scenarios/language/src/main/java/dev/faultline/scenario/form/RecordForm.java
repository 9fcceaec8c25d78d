package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.values.RecordShape;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A mapping with a key for each component of a record: its name, unless it is {@link
 * dev.faultline.values.Spelled} otherwise. Components of type {@link Optional} and those with a
 * default can be left out. An absent optional is not written, nor is a list that is empty anyway.
 *
 * <p>A component whose record has {@link dev.faultline.values.Defaults} is a section. The keys that
 * it leaves out are as in this record's default, where that has the section. An absent one is
 * written as {@code false}, since it may be read over a default that has it.
 */
public final class RecordForm<R extends Record> implements Form<R> {
  private final Class<R> type;
  private final Forms forms;
  private final RenamedKeys renamed;
  private final Map<String, Form<?>> special = new TreeMap<>();
  private final Map<String, Object> defaults = new TreeMap<>();
  private final Set<String> leftOut = new TreeSet<>();

  RecordForm(Class<R> type, Forms forms) {
    this.type = type;
    this.forms = forms;
    this.renamed = RenamedKeys.of(type);
  }

  /** Returns the documented key of a component. */
  String key(RecordComponent component) {
    return renamed.current(RecordShape.key(component));
  }

  /** Returns the keys of the record that have two names. */
  public RenamedKeys renamed() {
    return renamed;
  }

  /** Each component that is left out has the value that it has in this record. */
  RecordForm<R> defaults(R record) {
    for (RecordComponent component : type.getRecordComponents()) {
      Object value = get(component, record);
      if (!(value instanceof Optional<?> optional && optional.isEmpty())) {
        defaults.put(key(component), value);
      }
    }
    return this;
  }

  /** A component that is left out has this value. */
  public RecordForm<R> orElse(String key, Object value) {
    defaults.put(key, value);
    return this;
  }

  /** A component can be left out, and whoever reads it then says what it is. */
  public RecordForm<R> leftOut(String key) {
    leftOut.add(key);
    return this;
  }

  /** A component has this form and not the usual one of its type. */
  public RecordForm<R> with(String key, Form<?> form) {
    special.put(key, form);
    return this;
  }

  @Override
  public String what() {
    return "{ " + String.join(", ", names()) + " }";
  }

  /** The keys of a mapping that is to be read; all are known. */
  public Keys keys(Value value) {
    return Keys.of(renamed.normalize(value), names(), this);
  }

  @Override
  public R read(Value value) {
    Keys keys = keys(value);
    List<Object> components = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      components.add(read(component, keys));
    }
    return keys.mapping().checked(() -> make(components.toArray()), renamed::inMessage);
  }

  private Object read(RecordComponent component, Keys keys) {
    String key = key(component);
    Form<Object> form = form(component);
    Optional<Object> given = keys.read(key, form);
    Object otherwise = defaults.get(key);
    if (given.isPresent() && isSection(component)) {
      return given.get();
    }
    if (isOptional(component)) {
      return given.isPresent() || otherwise == null ? given : otherwise;
    }
    if (given.isPresent()) {
      return given.get();
    }
    if (otherwise == null) {
      throw keys.missing(key, form.what());
    }
    return otherwise;
  }

  @Override
  public Tree write(R record) {
    List<Entry> entries = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Object value = get(component, record);
      Object given = isSection(component) ? value : held(value);
      String key = key(component);
      if (given != null && !(List.of().equals(value) && isEmptyAnyway(key))) {
        entries.add(Tree.entry(key, form(component).write(given)));
      }
    }
    return Tree.mapping(entries);
  }

  /** Does a list that is left out have no entries? */
  private boolean isEmptyAnyway(String key) {
    return List.of().equals(defaults.get(key));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.record(this);
  }

  Class<R> type() {
    return type;
  }

  boolean isRequired(String key) {
    return !isOptional(component(key)) && !defaults.containsKey(key) && !leftOut.contains(key);
  }

  /** The form of a component; of what is in it, if it is an {@link Optional} and no section. */
  public Form<Object> form(String key) {
    return form(component(key));
  }

  /** The keys of a component that is a section. */
  public Optional<RecordForm<?>> section(String key) {
    RecordComponent component = component(key);
    return isSection(component)
        ? Optional.of((RecordForm<?>) forms.of(valueType(component)))
        : Optional.empty();
  }

  /** The class of a component's values; of what is in it, if it is an {@link Optional}. */
  public Class<?> valueClass(String key) {
    Type type = valueType(component(key));
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return MethodType.methodType((Class<?>) raw).wrap().returnType();
  }

  /** What a component that is left out would have to say, as a tree. */
  Optional<Tree> defaultOf(String key) {
    Object value = defaults.get(key);
    return Optional.ofNullable(isSection(component(key)) ? value : held(value))
        .map(form(key)::write);
  }

  private RecordComponent component(String key) {
    return Arrays.stream(type.getRecordComponents())
        .filter(component -> key(component).equals(key))
        .findFirst()
        .orElseThrow();
  }

  /** The keys of all components, in order. */
  public List<String> names() {
    return Arrays.stream(type.getRecordComponents()).map(this::key).toList();
  }

  // A component's form reads and writes values of the component's type.
  @SuppressWarnings("unchecked")
  private Form<Object> form(RecordComponent component) {
    Form<?> own = special.get(key(component));
    return (Form<Object>) (own != null ? own : usualForm(component));
  }

  private Form<?> usualForm(RecordComponent component) {
    Form<?> form = forms.of(valueType(component));
    if (!isSection(component)) {
      return form;
    }
    RecordForm<?> keys =
        held(defaults.get(key(component))) instanceof Record inherited
            ? forms.record(inherited)
            : (RecordForm<?>) form;
    return isOptional(component) ? new SectionForm<>(keys) : keys;
  }

  private boolean isSection(RecordComponent component) {
    return !special.containsKey(key(component))
        && valueType(component) instanceof Class<?> held
        && held.isRecord()
        && RecordShape.defaults(held).isPresent()
        && forms.of(held) instanceof RecordForm;
  }

  private static @Nullable Object held(@Nullable Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  private static boolean isOptional(RecordComponent component) {
    return component.getType() == Optional.class;
  }

  private static Type valueType(RecordComponent component) {
    return isOptional(component)
        ? ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
        : component.getGenericType();
  }

  static Object get(RecordComponent component, Record record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component + " of " + record.getClass(), e);
    }
  }

  /** The record of these components, in order. */
  R make(@Nullable Object... components) {
    try {
      Class<?>[] types =
          Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getType)
              .toArray(Class<?>[]::new);
      Constructor<R> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(components);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException complaint) {
        throw complaint;
      }
      throw new IllegalStateException("cannot make a " + type, e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make a " + type, e);
    }
  }
}
