package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A prepared transaction branch: one participant's part of a transaction.
 *
 * @param writes the new value of each changed key
 * @param seen the values that were read
 * @param money the change in the sum of this participant's balances
 * @param participants all participants of the transaction
 */
public record Branch(
    Txid id, Txid age, List<Seen> writes, List<Seen> seen, long money, List<NodeId> participants) {

  /**
   * Executes items in order, buffering their writes.
   *
   * @param values returns the committed value of a key
   * @return empty if the application refuses
   */
  public static Optional<Branch> of(
      Txid id,
      Txid age,
      List<Item> items,
      List<NodeId> participants,
      Function<String, Optional<String>> values) {
    SortedMap<String, Optional<String>> seen = new TreeMap<>();
    SortedMap<String, Optional<String>> writes = new TreeMap<>();
    for (Item item : items) {
      Optional<String> found = seen.computeIfAbsent(item.key(), values);
      Optional<Optional<String>> after = item.after(writes.getOrDefault(item.key(), found));
      if (after.isEmpty()) {
        return Optional.empty();
      }
      if (!(item instanceof Item.Read)) {
        writes.put(item.key(), after.get());
      }
    }
    long money = items.stream().mapToLong(Item::money).sum();
    return Optional.of(new Branch(id, age, list(writes), list(seen), money, participants));
  }

  private static List<Seen> list(SortedMap<String, Optional<String>> values) {
    List<Seen> list = new ArrayList<>(values.size());
    values.forEach((key, value) -> list.add(new Seen(key, value)));
    return Collections.unmodifiableList(list);
  }

  SortedSet<String> keys() {
    SortedSet<String> keys = new TreeSet<>();
    writes.forEach(write -> keys.add(write.key()));
    seen.forEach(found -> keys.add(found.key()));
    return keys;
  }
}
