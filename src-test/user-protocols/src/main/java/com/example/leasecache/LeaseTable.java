package com.example.leasecache;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The leases that this incarnation of the origin has granted, with their expiry on its clock. */
final class LeaseTable {
  private final Map<String, Map<NodeId, Long>> expiries = new TreeMap<>();

  void grant(String key, NodeId cache, long expiry) {
    expiries.computeIfAbsent(key, unused -> new TreeMap<>()).put(cache, expiry);
  }

  void release(String key, NodeId cache) {
    Map<NodeId, Long> leases = expiries.get(key);
    if (leases != null) {
      leases.remove(cache);
    }
  }

  /** Forgets the expired leases on a key, and returns the holders of the others. */
  List<NodeId> holders(String key, long now) {
    Map<NodeId, Long> leases = expiries.get(key);
    if (leases == null) {
      return List.of();
    }
    leases.values().removeIf(expiry -> now - expiry >= 0);
    return List.copyOf(leases.keySet());
  }
}
