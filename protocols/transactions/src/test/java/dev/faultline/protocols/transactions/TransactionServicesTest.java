package dev.faultline.protocols.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.protocols.transactions.BankResult.Balances;
import dev.faultline.protocols.transactions.BankResult.Transferred;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.service.Chooser;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionServicesTest {
  /** Draws the keys {@code a} and {@code b}, and always the smallest or the largest number. */
  private record Extreme(boolean largest, long uses) implements Chooser {
    @Override
    public String key() {
      return "a";
    }

    @Override
    public String otherKey() {
      return "b";
    }

    @Override
    public long countUse(String key) {
      return uses;
    }

    @Override
    public long number(long most) {
      return largest ? most : 1;
    }

    @Override
    public String unique() {
      return "v";
    }

    @Override
    public String lastWritten() {
      return "old";
    }

    @Override
    public Optional<Operation> last() {
      return Optional.empty();
    }
  }

  private static List<Record> drawn(Service service, boolean largest, long uses) {
    return service.kinds().stream()
        .<Record>map(kind -> kind.draw(new Extreme(largest, uses)))
        .toList();
  }

  @Test
  void aListTransactionReadsAnyOfItsKeysAndTheyAreReplacedAfter64Uses() {
    List<String> second = List.of("g1-a", "g1-b");

    assertThat(drawn(new ListAppendService(), false, 63))
        .containsExactly(
            new ListAppendOperation.Read(List.of("a", "b")),
            new ListAppendOperation.Append(List.of(), List.of("a"), "v"));
    assertThat(drawn(new ListAppendService(), true, 64))
        .endsWith(new ListAppendOperation.Append(second, second, "v"));
    assertThat(new ListAppendService().resultType()).contains(ListsRead.class);
  }

  @Test
  void servicesDescribeThemselvesAndThoseWithoutListsHaveAModel() {
    assertThat(List.of(new BankService(), new TxnService(), new ListAppendService()))
        .allMatch(service -> !service.about().isBlank())
        .map(Service::name, service -> service.model().isPresent(), Service::refuses)
        .containsExactly(
            tuple("bank", true, true),
            tuple("txn", true, false),
            tuple("list-append", false, false));
  }

  @Test
  void onlyATransferWithoutFundsCountsAsRefused() {
    assertThat(
            List.<BankResult>of(
                new Transferred(true), new Transferred(false), new Balances(List.of(1L))))
        .map(BankResult::countedAs, BankResult::operationClass)
        .containsExactly(
            tuple("done", OperationClass.SUCCEEDED),
            tuple("refused", OperationClass.REFUSED),
            tuple("done", OperationClass.SUCCEEDED));
  }

  @Test
  void anOperationThatDoesNothingOrAppendsTwiceIsRejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> new Transfer("a", "b", 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new Audit(List.of()));
    assertThatIllegalArgumentException().isThrownBy(() -> new TxnOperation.Read(List.of()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ListAppendOperation.Append(List.of(), List.of("a", "a"), "v"));
  }

  @Test
  void anOrderOfTheBuiltInShopUsesFourServersAndConservesMoney() {
    OrderTransactionMapper shop = new OrderTransactionMapper();
    Order order = new Order("ann", "x");
    Shards shards = new Shards(Stream.of("n2", "n3", "n4", "n5").map(NodeId::of).toList());

    assertThat(TransactionMapper.of("orders", "any")).isInstanceOf(OrderTransactionMapper.class);
    assertThat(shards.split(shop.items(order))).hasSize(4);
    assertThat(shop.items(order)).map(Item::money).containsExactly(2L, -2L, -1L, 1L);
    assertThat(shop.items(new Resume("ann"))).containsExactly(new Item.Read("ann/money/2"));
    assertThat(shop.result(order, Optional.of(List.of()))).isEqualTo(new OrdersResult.Completed());
    assertThat(shop.failure(order, "any", false)).isInstanceOf(OrdersResult.Refused.class);
    assertThat(shop.result(new Resume("ann"), Optional.of(List.of())))
        .isEqualTo(new OrdersResult.Resumed(0));
  }
}
