package dev.faultline.protocols.coordination;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The entries from the start behave as if they had been added one by one. */
class DataTreeTest {
  private static DataTree.Saved entry(String path) {
    return new DataTree.Saved(new EntryPath(path), "", 0, DataTree.NO_OWNER);
  }

  private static List<Object> afterChanges(DataTree tree, boolean listsEarly) {
    DataTree.Entry root = requireNonNull(tree.get(EntryPath.ROOT));
    List<Object> seen = new ArrayList<>(List.of(root.hasChildren()));
    if (listsEarly) {
      seen.add(root.children());
    }
    requireNonNull(tree.get(new EntryPath("/k2"))).set("changed");
    tree.remove(new EntryPath("/k3"));
    tree.remove(new EntryPath("/k1"));
    Stream.of("/k4/below", "/k1", "/k04", "/k13").map(DataTreeTest::entry).forEach(tree::add);
    seen.add(tree.get(new EntryPath("/k3")) == null);
    seen.add(tree.before(new EntryPath("/k4")));
    seen.add(root.children());
    seen.add(tree.size());
    tree.save(seen::add);
    return seen;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void initialEntriesAreLikeAddedOnes(boolean listsEarly) {
    DataTree added = new DataTree(0);
    IntStream.rangeClosed(1, 12).forEach(i -> added.add(entry("/k" + i)));

    assertThat(afterChanges(new DataTree(12), listsEarly))
        .isEqualTo(afterChanges(added, listsEarly));
  }

  /** So many would not fit into any heap as objects. */
  @Test
  void initialEntriesTakeABitEach() {
    DataTree tree = new DataTree(100_000_000);

    assertThat(tree.get(new EntryPath("/k99999999"))).isNotNull();
    assertThat(tree.size()).isEqualTo(100_000_000);
  }
}
