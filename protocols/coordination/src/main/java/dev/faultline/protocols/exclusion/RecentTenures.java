package dev.faultline.protocols.exclusion;

import java.util.LinkedHashMap;
import java.util.Map;

/** What an invariant keeps of the latest tenures, so that its memory does not grow with a run. */
final class RecentTenures<V> extends LinkedHashMap<Tenure, V> {
  private static final int REMEMBERED = 4096;

  @Override
  protected boolean removeEldestEntry(Map.Entry<Tenure, V> eldest) {
    return size() > REMEMBERED;
  }
}
