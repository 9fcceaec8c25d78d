package dev.faultline.standin.postgres;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a statement returns: rows if it has columns, and the tag that ends its response. */
record Result(List<Column> columns, List<List<@Nullable Object>> rows, String tag) {

  record Column(String name, DataType type) {}

  static Result of(String tag) {
    return new Result(List.of(), List.of(), tag);
  }
}
