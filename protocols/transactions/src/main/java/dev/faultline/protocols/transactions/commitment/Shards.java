package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which participant holds which keys. Those with a number at their end go round, so that people
 * find {@code k1}, {@code k2}, … on different servers; others lie where their hash says.
 */
public record Shards(List<NodeId> participants) {
  /** More digits do not fit a number. */
  private static final int DIGITS = 9;

  public Shards {
    participants = List.copyOf(participants);
  }

  /** The participant that holds a key. */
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

  /** The parts of a transaction, each in its order. */
  public SortedMap<NodeId, List<Item>> split(List<Item> items) {
    SortedMap<NodeId, List<Item>> parts = new TreeMap<>();
    for (Item item : items) {
      parts.computeIfAbsent(of(item.key()), participant -> new ArrayList<>()).add(item);
    }
    parts.replaceAll((participant, part) -> List.copyOf(part));
    return parts;
  }
}
