package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * @deprecated Use {@link OneOfCodec}.
 */
@Deprecated
public final class OneOfForm<T> extends ForwardingForm<T> implements Form<T> {
  private final OneOfCodec<T> union;

  public OneOfForm(OneOfCodec<T> union) {
    super(union);
    this.union = union;
  }

  public static <T> OneOfForm<T> of(String what) {
    return new OneOfForm<>(OneOfCodec.of(what));
  }

  public <V extends T> OneOfForm<T> or(String key, Class<V> type, Form<V> form) {
    return new OneOfForm<>(union.or(key, type, form));
  }

  public <V extends T> OneOfForm<T> or(String key, String about, Class<V> type, Form<V> form) {
    return new OneOfForm<>(union.or(key, about, type, form));
  }

  public OneOfForm<T> or(String key, String about, Predicate<T> holds, Form<T> form) {
    return new OneOfForm<>(union.or(key, about, holds, form));
  }

  public List<String> keys() {
    return union.keys();
  }

  public SequencedMap<String, String> abouts() {
    return union.abouts();
  }

  public T readOnly(Keys keys) {
    return union.readOnly(keys);
  }

  public Tree.Entry entry(T value) {
    return union.entry(value);
  }

  public ObjectNode properties(Schemas schemas) {
    return union.properties(schemas);
  }
}
