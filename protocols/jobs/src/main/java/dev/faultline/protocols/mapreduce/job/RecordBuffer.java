package dev.faultline.protocols.mapreduce.job;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Collects what the function of one task emits. */
final class RecordBuffer implements BiConsumer<String, String> {
  static final int MAX_RECORDS = 2_000_000;

  private final List<KeyValue> records = new ArrayList<>();

  @Override
  public void accept(String key, String value) {
    if (records.size() == MAX_RECORDS) {
      throw new IllegalStateException(
          "a task emitted too many records; the limit is " + MAX_RECORDS);
    }
    records.add(new KeyValue(key, value));
  }

  List<KeyValue> records() {
    return records;
  }
}
