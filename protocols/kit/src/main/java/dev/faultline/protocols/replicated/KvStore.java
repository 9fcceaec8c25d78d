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
import java.util.TreeMap;

/** A key-value state machine. */
public final class KvStore implements StateMachine<KvOperation, KvResult> {
  static final KvResult WRITTEN = new KvResult.Written();

  /**
   * The value of each key. It is a {@link StringBuilder} because appends make values long, and each
   * restart replays all appends.
   */
  private final Map<String, StringBuilder> values = new HashMap<>();

  @Override
  public boolean isRead(KvOperation operation) {
    return operation instanceof Get;
  }

  @Override
  public KvResult execute(KvOperation operation) {
    return switch (operation) {
      case Get get ->
          new KvResult.Found(
              Optional.ofNullable(values.get(get.key())).map(StringBuilder::toString));
      case Put put -> put(put.key(), put.value());
      case Append append -> append(append.key(), append.value());
      case CompareAndSet swap -> new KvResult.Swapped(swap(swap));
    };
  }

  private KvResult put(String key, String value) {
    values.put(key, new StringBuilder(value));
    return WRITTEN;
  }

  private KvResult append(String key, String value) {
    values.computeIfAbsent(key, absent -> new StringBuilder()).append(value);
    return WRITTEN;
  }

  private boolean swap(CompareAndSet swap) {
    StringBuilder value = values.get(swap.key());
    boolean matches = value != null && swap.expected().contentEquals(value);
    if (matches) {
      put(swap.key(), swap.value());
    }
    return matches;
  }

  @Override
  public List<Item> snapshot() {
    List<Item> items = new ArrayList<>(values.size());
    new TreeMap<>(values).forEach((key, value) -> items.add(new Item.Pair(key, value.toString())));
    return items;
  }

  @Override
  public void restore(List<Item> snapshot) {
    values.clear();
    for (Item item : snapshot) {
      if (item instanceof Item.Pair(String key, String value)) {
        put(key, value);
      }
    }
  }
}
