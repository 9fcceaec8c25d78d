package dev.faultline.protocols.sharded.table;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import dev.faultline.values.NaturalOrder;
import java.util.LinkedHashSet;
import java.util.List;

/** The operations of a table. A cell is one column of one row. */
public sealed interface TableOperation {
  String KEY = "the row's key, any text";
  String COLUMN = "one of the table's columns";

  /** An operation on one cell. */
  sealed interface Point extends TableOperation {
    String key();

    String column();
  }

  /** An operation that may change its cell. */
  sealed interface Write extends Point {}

  @About("Reads one column of a row.")
  record Get(@Key @About(KEY) String key, @About(COLUMN) String column) implements Point {}

  @About("Replaces one column of a row.")
  record Put(
      @Key @About(KEY) String key,
      @About(COLUMN) String column,
      @About("the value, any text") String value)
      implements Write {
    public Put {
      PreloadedRows.requireOtherValue(value);
    }
  }

  @About("Deletes one column of a row.")
  record Delete(@Key @About(KEY) String key, @About(COLUMN) String column) implements Write {}

  @About("Compare-and-set: replaces one column of a row if it has the expected value.")
  record CompareAndSet(
      @Key @About(KEY) String key,
      @About(COLUMN) String column,
      @About("the expected current value") String expected,
      @About("the value, any text") String value)
      implements Write {
    public CompareAndSet {
      PreloadedRows.requireOtherValue(value);
    }
  }

  @About("Reads all columns of a row.")
  record GetRow(@Key @About(KEY) String key) implements TableOperation {}

  @About("Reads one column of a range of rows. Keys are in natural order: k2 precedes k10.")
  record Scan(
      @About("the first key") String from,
      @About("the key before which the scan ends") String to,
      @About(COLUMN) String column)
      implements TableOperation {
    public Scan {
      if (NaturalOrder.compare(from, to) >= 0) {
        throw new IllegalArgumentException(
            "to: expected a key after '" + from + "', got '" + to + "'");
      }
    }

    public boolean covers(String key) {
      return NaturalOrder.compare(from, key) <= 0 && NaturalOrder.compare(key, to) < 0;
    }
  }

  @About("Reads one column of several rows.")
  record MultiGet(@Key @About("the rows' keys") List<String> keys, @About(COLUMN) String column)
      implements TableOperation {
    public MultiGet {
      keys = List.copyOf(new LinkedHashSet<>(keys));
      if (keys.isEmpty()) {
        throw new IllegalArgumentException("keys: expected at least one key");
      }
    }
  }
}
