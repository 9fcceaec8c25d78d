package dev.faultline.family.services.importer.accounting;

import dev.faultline.scenario.tree.Place;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the items of the input. Each is added where it is read, and must get exactly one
 * disposition before the import ends, so that code which forgets an item fails instead of losing
 * it.
 */
public final class InputLedger {

  private final List<Item> items = new ArrayList<>();

  /** An object, address or span whose disposition may still be open. */
  public static final class Item {
    private final ItemKind kind;
    private final String name;
    private final Place place;
    private @Nullable Disposition disposition;

    private Item(ItemKind kind, String name, Place place) {
      this.kind = kind;
      this.name = name;
      this.place = place;
    }

    public void imported() {
      settle(new Disposition.Imported());
    }

    public void leftOut(String reason) {
      settle(new Disposition.LeftOut(reason));
    }

    public void notSimulated(String reason) {
      settle(new Disposition.NotSimulated(reason));
    }

    public void settle(Disposition given) {
      if (disposition != null) {
        throw new IllegalStateException(place + ": " + name + " has two dispositions");
      }
      disposition = given;
    }

    private ImportAccounting.Entry entry() {
      if (disposition == null) {
        throw new IllegalStateException(place + ": " + name + " has no disposition");
      }
      return new ImportAccounting.Entry(kind, name, place, disposition);
    }
  }

  /** Adds an item. Its name is written into the scenario, and so must hold no value or token. */
  public Item add(ItemKind kind, String name, Place place) {
    Item item = new Item(kind, name, place);
    items.add(item);
    return item;
  }

  /** Returns all dispositions; throws {@link IllegalStateException} if an item has none. */
  public ImportAccounting close() {
    return new ImportAccounting(items.stream().map(Item::entry).toList());
  }
}
