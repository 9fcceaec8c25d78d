package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The assignment of keys to participants. Keys with a numeric suffix are assigned round robin, so
 * that {@code k1}, {@code k2}, … are on different servers; other keys are hashed.
 */
public record Shards(List<NodeId> participants) {
  /** The longest suffix that is parsed, which avoids overflow. */
  private static final int DIGITS = 9;

  public Shards {
    participants = List.copyOf(participants);
  }

  public NodeId of(String key) {
    int end = key.length();
    int start = end;
    while (start > 0 && end - start < DIGITS && isDigit(key.charAt(start - 1))) {
      start--;
    }
    long place = start < end ? Long.parseLong(key, start, end, 10) - 1 : Hash.of(key);
    return participants.get((int) Long.remainderUnsigned(place, participants.size()));
  }

  private static boolean isDigit(char letter) {
    return letter >= '0' && letter <= '9';
  }

  /** Returns the participants of a transaction, in order and each once. */
  List<NodeId> holdersOf(List<Item> items) {
    List<NodeId> holders = new ArrayList<>(items.size());
    for (Item item : items) {
      NodeId holder = of(item.key());
      if (!holders.contains(holder)) {
        holders.add(holder);
      }
    }
    holders.sort(null);
    return holders;
  }

  /** Splits a transaction by participant, keeping the order of its items. */
  public SortedMap<NodeId, List<Item>> split(List<Item> items) {
    SortedMap<NodeId, List<Item>> parts = new TreeMap<>();
    for (Item item : items) {
      parts.computeIfAbsent(of(item.key()), participant -> new ArrayList<>()).add(item);
    }
    parts.replaceAll((participant, part) -> List.copyOf(part));
    return parts;
  }
}
