package dev.faultline.protocols.transactions;

import dev.faultline.protocols.transactions.ListAppendOperation.Append;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates {@code list-append} operations to items. A list is stored as one text, in which a
 * comma precedes each percent-encoded element.
 */
final class ListAppendTransactionMapper
    implements TransactionMapper<ListAppendOperation, ListsRead> {
  private static final String SEPARATOR = ",";

  @Override
  public List<Item> items(ListAppendOperation operation) {
    List<Item> items = new ArrayList<>();
    operation.read().forEach(key -> items.add(new Item.Read(key)));
    if (operation instanceof Append append) {
      String suffix = SEPARATOR + append.value().replace("%", "%25").replace(SEPARATOR, "%2C");
      append.to().forEach(key -> items.add(new Item.Append(key, suffix)));
    }
    return List.copyOf(items);
  }

  @Override
  public ListsRead result(ListAppendOperation operation, Optional<List<Seen>> seen) {
    List<Seen> all = seen.orElseThrow();
    return new ListsRead(
        operation.read().stream()
            .map(key -> elements(TransactionMapper.at(key, all).orElse("")))
            .toList());
  }

  private static List<String> elements(String stored) {
    return Stream.of(stored.split(SEPARATOR, -1))
        .skip(1)
        .map(element -> element.replace("%2C", SEPARATOR).replace("%25", "%"))
        .toList();
  }
}
