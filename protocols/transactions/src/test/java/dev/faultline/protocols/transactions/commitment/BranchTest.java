package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BranchTest {
  private static final Txid ID = new Txid(1, 1);

  /** Only {@code a} has a value, 30. */
  private static Optional<Branch> execute(Item... items) {
    return Branch.of(
        ID,
        ID,
        List.of(items),
        List.of(),
        key -> Optional.of("30").filter(value -> key.equals("a")));
  }

  private static Seen is(String key, String value) {
    return new Seen(key, Optional.of(value));
  }

  @Test
  void itemsSeeEarlierWritesOfTheirBranchAndAllKeysAreLocked() {
    Branch branch =
        execute(
                new Item.Read("r"),
                new Item.Deposit("a", 5),
                new Item.Withdraw("a", 35),
                new Item.Take("t", "step", 3, 10))
            .orElseThrow();

    assertThat(branch.writes()).containsExactly(is("a", "0"), is("t", "7"));
    assertThat(branch.seen()).contains(is("a", "30"));
    assertThat(branch.money()).isEqualTo(-30);
    assertThat(branch.keys()).containsExactly("a", "r", "t");
  }

  @Test
  void anOverdraftRefusesTheBranch() {
    assertThat(execute(new Item.Withdraw("a", 31))).isEmpty();
    assertThat(execute(new Item.Take("a", "step", 31, 100))).isEmpty();
  }
}
