package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogRecord.Data;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A set of applications' records, with one bit for each. */
public final class RecordBitSet {
  private final Map<Long, BitSet> bySource = new LinkedHashMap<>();
  private long lastSource;
  private BitSet last = bySource.computeIfAbsent(lastSource, first -> new BitSet());

  /** Adds a record, and returns whether it is new. */
  public boolean add(Data record) {
    BitSet numbers = numbersOf(record.source());
    boolean isNew = !numbers.get(record.number());
    numbers.set(record.number());
    return isNew;
  }

  public boolean contains(Data record) {
    return numbersOf(record.source()).get(record.number());
  }

  /** Returns the records that another set lacks. */
  public List<Data> without(RecordBitSet other) {
    List<Data> rest = new ArrayList<>();
    bySource.forEach((source, numbers) -> {
      BitSet missing = (BitSet) numbers.clone();
      missing.andNot(other.bySource.getOrDefault(source, new BitSet()));
      missing.stream().forEach(number -> rest.add(new Data(source, number)));
    });
    return rest;
  }

  private BitSet numbersOf(long source) {
    if (source != lastSource) {
      lastSource = source;
      last = bySource.computeIfAbsent(source, first -> new BitSet());
    }
    return last;
  }

  public long size() {
    return bySource.values().stream().mapToLong(BitSet::cardinality).sum();
  }
}
