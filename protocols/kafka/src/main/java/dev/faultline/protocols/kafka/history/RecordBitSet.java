package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogRecord.Data;
import java.util.BitSet;
import java.util.LinkedHashMap;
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
