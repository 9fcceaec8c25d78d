package dev.faultline.reports.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Deduplicates strings, so that tables can refer to them by index. */
final class StringTable {
  private final Map<String, Integer> indexes = new HashMap<>();
  private final List<String> names = new ArrayList<>();

  StringTable() {
    indexOf("");
  }

  int indexOf(String name) {
    Integer index = indexes.get(name);
    if (index == null) {
      index = names.size();
      indexes.put(name, index);
      names.add(name);
    }
    return index;
  }

  List<String> names() {
    return names;
  }
}
