package dev.faultline.protocols.exclusion;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map of only the latest lock acquisitions, which bounds the memory of an invariant. */
final class RecentLockAcquisitions<V> extends LinkedHashMap<Tenure, V> {
  private static final int CAPACITY = 4096;

  @Override
  protected boolean removeEldestEntry(Map.Entry<Tenure, V> eldest) {
    return size() > CAPACITY;
  }
}
