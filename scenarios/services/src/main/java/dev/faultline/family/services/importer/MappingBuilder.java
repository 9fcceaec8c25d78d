package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.EntryLayout;
import dev.faultline.scenario.tree.EntryLayout.Style;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.YamlPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds a mapping with its comments. A value stays on one line, unless it is added as a block. */
final class MappingBuilder {

  private static final int MAX_COMMENT_LENGTH = 800;
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[^ \\p{L}\\p{M}\\p{N}\\p{P}\\p{S}]|[\\x{10000}-\\x{10FFFF}]");

  private final List<Entry> entries = new ArrayList<>();

  /** The comment lines since the last entry. */
  private final List<String> pending = new ArrayList<>();

  /** An item of a block list; its comment is empty for none. */
  record Item(Tree value, String comment) {}

  MappingBuilder put(String key, Tree value) {
    return add(key, value, Style.FLOW, List.of());
  }

  MappingBuilder put(String key, String text) {
    return put(key, Tree.text(text));
  }

  MappingBuilder put(String key, Number number) {
    return put(key, Tree.number(number));
  }

  MappingBuilder put(String key, boolean truth) {
    return put(key, Tree.truth(truth));
  }

  MappingBuilder putText(String key, Optional<String> text) {
    return text.isPresent() ? put(key, text.get()) : this;
  }

  MappingBuilder putNumber(String key, Optional<? extends Number> number) {
    return number.isPresent() ? put(key, number.get()) : this;
  }

  MappingBuilder putUnlessEmpty(String key, MappingBuilder value) {
    return value.isEmpty() ? this : put(key, value.build());
  }

  /** Adds the entries of another mapping, except those whose keys this one has. */
  MappingBuilder putAll(MappingBuilder other) {
    entries.addAll(other.build().entries().stream().filter(entry -> !has(entry.key())).toList());
    return this;
  }

  /** Adds the entries of another mapping before its own. */
  void prepend(MappingBuilder other) {
    entries.addAll(0, other.build().entries());
  }

  MappingBuilder block(String key, MappingBuilder value) {
    return add(key, value.build(), Style.BLOCK, List.of());
  }

  /** Adds a list in one of the block styles, unless it is empty. */
  MappingBuilder list(String key, Style style, List<Item> items) {
    return items.isEmpty()
        ? this
        : add(
            key,
            Tree.list(items.stream().map(Item::value).toList()),
            style,
            items.stream().map(item -> printable(item.comment())).toList());
  }

  /** Ends the line of the last key with a comment, unless the text is empty. */
  MappingBuilder comment(String text) {
    Entry last = entries.removeLast();
    entries.add(laidOut(last, last.layout().withComment(printable(text))));
    return this;
  }

  MappingBuilder commentLine(String text) {
    pending.add(printable(text));
    return this;
  }

  /** Adds entries as comment lines, which users can enable. */
  void commentOut(MappingBuilder other) {
    pending.addAll(YamlPrinter.print(other.build()).lines().toList());
  }

  boolean has(String key) {
    return entries.stream().anyMatch(entry -> entry.key().equals(key));
  }

  int size() {
    return entries.size();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns the mapping, which needs an entry if it has comments. */
  Tree.Mapping build() {
    List<Entry> all = new ArrayList<>(entries);
    if (!pending.isEmpty()) {
      Entry last = all.removeLast();
      all.add(laidOut(last, last.layout().withBelow(pending)));
    }
    return Tree.mapping(all);
  }

  static Tree texts(List<String> texts) {
    return Tree.list(texts.stream().map(Tree::text).toList());
  }

  /** Returns one printable line of limited length, whatever the input calls its objects. */
  static String printable(String text) {
    String line = UNPRINTABLE.matcher(text).replaceAll("?");
    return line.length() > MAX_COMMENT_LENGTH
        ? line.substring(0, MAX_COMMENT_LENGTH) + "..."
        : line;
  }

  private MappingBuilder add(String key, Tree value, Style style, List<String> itemComments) {
    EntryLayout layout = new EntryLayout(style, pending, "", itemComments, List.of());
    entries.add(new Entry(key, value, Place.NOWHERE, layout));
    pending.clear();
    return this;
  }

  private static Entry laidOut(Entry entry, EntryLayout layout) {
    return new Entry(entry.key(), entry.value(), entry.place(), layout);
  }
}
