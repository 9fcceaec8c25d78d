package dev.faultline.scenario.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.tree.EntryLayout.Style;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The printer follows the layout of an entry, and no comment changes what is read back. */
class EntryLayoutTest {

  @Test
  void commentsStayCommentsDespiteLineBreaks() {
    EntryLayout layout =
        new EntryLayout(
            Style.BLOCK, List.of("a\nb: 1"), "c\rd", List.of("e\u2028f"), List.of("g\n"));

    assertThat(printed("key", Tree.list(List.of(Tree.text("u"), Tree.text("v"))), layout))
        .isEqualTo("# a?b: 1\nkey: # c?d\n  - u # e?f\n  - v\n# g?\n");
  }

  @Test
  void aFlowValueStaysOnOneLine() {
    String wide = "x".repeat(200);

    assertThat(printed("web/default", Tree.mapping("a", Tree.text(wide)), plain(Style.FLOW)))
        .isEqualTo("web/default: { a: " + wide + " }\n");
  }

  @Test
  void anEmptyBlockIsNotNull() {
    assertThat(printed("key", Tree.mapping(List.of()), plain(Style.BLOCK))).isEqualTo("key: {}\n");
  }

  @Test
  void quotedItemsKeepTheirText() {
    Tree items = Tree.list(List.of(Tree.text("it's"), Tree.text("a\nb"), Tree.number(1)));

    assertThat(printed("key", items, plain(Style.QUOTED_BLOCK)))
        .isEqualTo("key:\n  - 'it''s'\n  - \"a\\nb\"\n  - 1\n");
  }

  private static EntryLayout plain(Style style) {
    return new EntryLayout(style, List.of(), "", List.of(), List.of());
  }

  private static String printed(String key, Tree value, EntryLayout layout) {
    return YamlPrinter.print(
        Tree.mapping(List.of(new Tree.Entry(key, value, Place.NOWHERE, layout))));
  }
}
