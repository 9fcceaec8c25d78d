package dev.faultline.scenario.tree;

import java.util.List;

/**
 * How {@link YamlPrinter} prints an entry of a block mapping. Within a flow value it has no effect.
 *
 * @param above the comment lines before the entry
 * @param comment ends the line of the key; empty for none
 * @param itemComments end the lines of the first items of a block list; each is empty for none
 * @param below the comment lines after the entry
 */
public record EntryLayout(
    Style style,
    List<String> above,
    String comment,
    List<String> itemComments,
    List<String> below) {

  static final EntryLayout AUTOMATIC =
      new EntryLayout(Style.AUTOMATIC, List.of(), "", List.of(), List.of());

  /** How a mapping or a list is divided into lines. */
  public enum Style {
    /** On one line if it fits. */
    AUTOMATIC,
    /** On one line, however wide. */
    FLOW,
    /** One line for each entry or item. */
    BLOCK,
    /** Like {@link #BLOCK}, with every text item in quotes, which sets it off from its comment. */
    QUOTED_BLOCK
  }

  public EntryLayout {
    above = List.copyOf(above);
    itemComments = List.copyOf(itemComments);
    below = List.copyOf(below);
  }

  public EntryLayout withComment(String text) {
    return new EntryLayout(style, above, text, itemComments, below);
  }

  public EntryLayout withBelow(List<String> lines) {
    return new EntryLayout(style, above, comment, itemComments, lines);
  }
}
