package dev.faultline.protocols.replicated;

import dev.faultline.service.KvOperation;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.service.KvResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A key-value state machine. */
public final class KvStore implements StateMachine<KvOperation, KvResult> {
  static final KvResult WRITTEN = new KvResult.Written();
  private static final KvResult SWAPPED = new KvResult.Swapped(true);
  private static final KvResult NOT_SWAPPED = new KvResult.Swapped(false);

  /** The value of each key; never iterated. */
  private final Map<String, Value> values = new HashMap<>();

  /** The same values in the order of snapshots. */
  private final SortedMap<String, Value> sorted = new TreeMap<>();

  /**
   * A key's value. Appends make values long, so they go to a buffer, and a string is built only
   * when the value is read. Reads share that string, and its hash code, until the next write.
   */
  private static final class Value {
    private final StringBuilder buffer = new StringBuilder(0);

    /** The value, or null after an append. */
    private @Nullable String text = "";

    String get() {
      if (text == null) {
        text = buffer.toString();
      }
      return text;
    }

    void set(String newer) {
      text = newer;
      buffer.setLength(0);
    }

    void append(String suffix) {
      if (buffer.isEmpty() && text != null) {
        buffer.append(text);
      }
      buffer.append(suffix);
      text = null;
    }
  }

  @Override
  public boolean isRead(KvOperation operation) {
    return operation instanceof Get;
  }

  @Override
  public KvResult execute(KvOperation operation) {
    return switch (operation) {
      case Get get ->
          new KvResult.Found(Optional.ofNullable(values.get(get.key())).map(Value::get));
      case Put put -> put(put.key(), put.value());
      case Append append -> append(append.key(), append.value());
      case CompareAndSet swap -> swap(swap) ? SWAPPED : NOT_SWAPPED;
    };
  }

  private KvResult put(String key, String value) {
    valueOf(key).set(value);
    return WRITTEN;
  }

  private KvResult append(String key, String value) {
    valueOf(key).append(value);
    return WRITTEN;
  }

  /** Returns the value of a key, which is created empty if it is absent. */
  private Value valueOf(String key) {
    Value value = values.get(key);
    if (value == null) {
      value = new Value();
      values.put(key, value);
      sorted.put(key, value);
    }
    return value;
  }

  private boolean swap(CompareAndSet swap) {
    Value value = values.get(swap.key());
    boolean matches = value != null && swap.expected().equals(value.get());
    if (matches) {
      put(swap.key(), swap.value());
    }
    return matches;
  }

  @Override
  public List<Item> snapshot() {
    List<Item> items = new ArrayList<>(values.size());
    sorted.forEach((key, value) -> items.add(new Item.Pair(key, value.get())));
    return items;
  }

  @Override
  public void restore(List<Item> snapshot) {
    values.clear();
    sorted.clear();
    for (Item item : snapshot) {
      if (item instanceof Item.Pair(String key, String value)) {
        put(key, value);
      }
    }
  }
}
