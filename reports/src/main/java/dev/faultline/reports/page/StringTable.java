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
    return indexes.computeIfAbsent(
        name,
        added -> {
          names.add(added);
          return names.size() - 1;
        });
  }

  List<String> names() {
    return names;
  }
}
