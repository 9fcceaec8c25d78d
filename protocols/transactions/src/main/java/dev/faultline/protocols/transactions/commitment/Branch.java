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
 * The part of a transaction that one participant has, once it can commit.
 *
 * @param writes what each changed key will hold
 * @param seen what the transaction found
 * @param money by how much it changes what the accounts here hold together
 * @param participants all of them
 */
public record Branch(
    Txid id, Txid age, List<Seen> writes, List<Seen> seen, long money, List<NodeId> participants) {

  /**
   * Carries items out in their order, and changes nothing yet.
   *
   * @param values what the participant holds under a key
   * @return empty when the business refuses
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

  /** All that it reads or writes. */
  SortedSet<String> keys() {
    SortedSet<String> keys = new TreeSet<>();
    writes.forEach(write -> keys.add(write.key()));
    seen.forEach(found -> keys.add(found.key()));
    return keys;
  }
}
