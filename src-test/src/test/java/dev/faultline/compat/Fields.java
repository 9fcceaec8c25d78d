package dev.faultline.compat;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The fields of a JSON document, as paths such as {@code .faults[].id}, or the columns of a CSV
 * table.
 *
 * @param empty the paths whose value is null or an empty array, and so can show no fields
 */
record Fields(SortedSet<String> paths, SortedSet<String> empty) {
  static Fields ofJson(String text) {
    Fields fields = new Fields(new TreeSet<>(), new TreeSet<>());
    fields.add("", JsonMapper.shared().readTree(text));
    return fields;
  }

  static Fields ofCsv(String text) {
    List<String> columns = List.of(text.lines().findFirst().orElse("").split(","));
    return new Fields(new TreeSet<>(columns), new TreeSet<>());
  }

  private void add(String path, JsonNode value) {
    if (value.isNull() || (value.isArray() && value.isEmpty())) {
      empty.add(path);
    } else if (value.isArray()) {
      value.forEach(item -> add(path + "[]", item));
    }
    for (var field : value.properties()) {
      paths.add(path + "." + field.getKey());
      add(path + "." + field.getKey(), field.getValue());
    }
  }

  /** Returns whether a field is missing although the value that should contain it is not empty. */
  boolean lacks(String path) {
    return !paths.contains(path)
        && empty.stream()
            .noneMatch(outer -> path.startsWith(outer + ".") || path.startsWith(outer + "[]"));
  }
}
