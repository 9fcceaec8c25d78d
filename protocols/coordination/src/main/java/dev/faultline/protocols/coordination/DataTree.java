package dev.faultline.protocols.coordination;

import static java.util.Objects.requireNonNull;

import dev.faultline.protocols.coordination.Response.Child;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tree of entries, without sessions or watches. Callers must validate each change. */
final class DataTree {
  static final long NO_OWNER = 0;

  private static final Pattern INITIAL_PATH = Pattern.compile("/k[1-9][0-9]{0,8}");

  /** The entries in creation order, so that each follows its parent. */
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  /**
   * The numbers of the initial entries ({@code /k1} onwards) that still exist. There may be a
   * million, so their objects are created lazily. In creation order they precede all other entries.
   */
  private final BitSet initial = new BitSet();

  private int initialCount;

  /** The initial entries whose objects have been created, by number; never iterated. */
  private final Map<Integer, Entry> initialEntries = new HashMap<>();

  final class Entry {
    private final EntryPath path;
    private final long owner;
    private String data;
    private long version;

    /** The children by path. The map is created and sorted lazily, since few entries need it. */
    private @Nullable Map<String, Entry> children;

    private Entry(Saved saved) {
      path = saved.path();
      owner = saved.owner();
      data = saved.data();
      version = saved.version();
    }

    long owner() {
      return owner;
    }

    String data() {
      return data;
    }

    long version() {
      return version;
    }

    private Saved saved() {
      return new Saved(path, data, version, owner);
    }

    void set(String newer) {
      data = newer;
      version++;
    }

    boolean hasChildren() {
      return (children != null && !children.isEmpty()) || (path.isRoot() && !initial.isEmpty());
    }

    List<Child> children() {
      return sorted().values().stream()
          .map(child -> new Child(child.path.name(), child.data))
          .toList();
    }

    /** Returns the children in order. They are sorted on the first call, and stay sorted. */
    private NavigableMap<String, Entry> sorted() {
      if (path.isRoot() && !(children instanceof NavigableMap)) {
        Map<String, Entry> all = children == null ? new TreeMap<>() : new TreeMap<>(children);
        initial.stream()
            .mapToObj(DataTree.this::initialEntry)
            .forEach(entry -> all.put(entry.path.text(), entry));
        children = all;
      }
      if (children == null) {
        return Collections.emptyNavigableMap();
      }
      NavigableMap<String, Entry> sorted =
          children instanceof NavigableMap<String, Entry> kept ? kept : new TreeMap<>(children);
      children = sorted;
      return sorted;
    }
  }

  record Saved(EntryPath path, String data, long version, long owner) {}

  /** Creates a tree with {@code count} initial entries, {@code /k1} onwards. */
  DataTree(int count) {
    clear();
    initial.set(1, count + 1);
    initialCount = count;
  }

  /** Removes all entries except the root. */
  void clear() {
    entries.clear();
    initial.clear();
    initialCount = 0;
    initialEntries.clear();
    entries.put(EntryPath.ROOT.text(), new Entry(new Saved(EntryPath.ROOT, "", 0, NO_OWNER)));
  }

  @Nullable Entry get(EntryPath path) {
    Entry entry = entries.get(path.text());
    int number = entry == null ? initialNumber(path) : 0;
    return number > 0 ? initialEntry(number) : entry;
  }

  /** Returns the number of the initial entry at a path, or 0 if there is none. */
  private int initialNumber(EntryPath path) {
    String text = path.text();
    if (initial.isEmpty() || !INITIAL_PATH.matcher(text).matches()) {
      return 0;
    }
    int number = Integer.parseInt(text, 2, text.length(), 10);
    return initial.get(number) ? number : 0;
  }

  private Entry initialEntry(int number) {
    return initialEntries.computeIfAbsent(number, absent -> new Entry(untouched(number)));
  }

  private static Saved untouched(int number) {
    return new Saved(new EntryPath("/k" + number), "", 0, NO_OWNER);
  }

  /** Adds an entry whose parent exists. */
  void add(Saved saved) {
    Entry parent = requireNonNull(get(saved.path().parent()));
    if (parent.children == null) {
      parent.children = new HashMap<>();
    }
    Entry entry = new Entry(saved);
    parent.children.put(saved.path().text(), entry);
    entries.put(saved.path().text(), entry);
  }

  /** Removes an existing entry that has no children. */
  Entry remove(EntryPath path) {
    Entry entry = requireNonNull(get(path));
    Map<String, Entry> siblings = requireNonNull(get(path.parent())).children;
    if (siblings != null) {
      siblings.remove(path.text());
    }
    if (entries.remove(path.text()) == null) {
      int number = initialNumber(path);
      initial.clear(number);
      initialCount--;
      initialEntries.remove(number);
    }
    return entry;
  }

  /** Returns the sibling that precedes a path, whether or not an entry exists at that path. */
  Optional<EntryPath> before(EntryPath path) {
    return Optional.ofNullable(get(path.parent()))
        .map(parent -> parent.sorted().lowerEntry(path.text()))
        .map(sibling -> sibling.getValue().path);
  }

  /** Passes all entries except the root to a consumer, each after its parent. */
  void save(Consumer<Saved> to) {
    initial.stream()
        .forEach(number -> {
          Entry entry = initialEntries.get(number);
          to.accept(entry == null ? untouched(number) : entry.saved());
        });
    entries.values().stream().skip(1).forEach(entry -> to.accept(entry.saved()));
  }

  int size() {
    return entries.size() - 1 + initialCount;
  }
}
