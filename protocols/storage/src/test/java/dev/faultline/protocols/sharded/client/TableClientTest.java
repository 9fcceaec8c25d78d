package dev.faultline.protocols.sharded.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.network.Topology;
import dev.faultline.node.ConnectionListener;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.ShardMessage.Request;
import dev.faultline.protocols.sharded.ShardMessage.Routes;
import dev.faultline.protocols.sharded.ShardMessage.WrongShard;
import dev.faultline.protocols.sharded.TestConfigs;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.InitialRoutes;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableOperation.Scan;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.protocols.sharded.table.TableResult.CellValue;
import dev.faultline.protocols.sharded.table.TableResult.Cells;
import dev.faultline.protocols.sharded.table.TableResult.Missing;
import dev.faultline.protocols.sharded.table.TableResult.Partial;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableClientTest {
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(3);
  private static final Scan SCAN = new Scan("k1", "k99", "a");
  private static final CellValue LOW = new CellValue("k9", "a", "x");
  private static final CellValue HIGH = new CellValue("k60", "a", "y");

  private final ShardedConfig config =
      TestConfigs.with(Map.of("shards", 2, "partialAfter", Optional.of(Duration.ofMillis(50))));
  private final List<Shard> shards = new Partitioner(config).initialShards(SERVERS, Topology.FLAT);
  private final FakeContext<ShardMessage> context = new FakeContext<>("c1");
  private final TableClient client =
      new TableClient(context, config, List.of(NodeId.of("d1")), new InitialRoutes(shards));
  private final List<Outcome<TableResult>> outcomes = new ArrayList<>();

  private List<Request> requests() {
    return context.takeSent().stream()
        .map(FakeContext.Sent::message)
        .filter(Request.class::isInstance)
        .map(Request.class::cast)
        .toList();
  }

  private List<Request> invoke(TableOperation operation) {
    client.invoke(operation, Duration.ofSeconds(1).toNanos(), outcomes::add);
    return requests();
  }

  private void answer(Request request, CellValue... cells) {
    client.receive(
        request.replicas().getFirst(),
        new Reply(request.id(), request.shard(), new Cells(List.of(cells)), 0));
  }

  private List<Request> redirect(Request request, Shard... newer) {
    client.receive(
        request.replicas().getFirst(),
        new WrongShard(request.id(), request.shard(), List.of(newer)));
    return requests();
  }

  @Test
  void aMergeDuringAScanRepeatsNoCell() {
    List<Request> sent = invoke(SCAN);
    answer(sent.getLast(), HIGH);
    answer(
        redirect(sent.getFirst(), new Shard(1, 2, 0, Interval.ALL, SERVERS)).getFirst(), LOW, HIGH);
    assertThat(outcomes).containsExactly(new Outcome.Ok<>(new Cells(List.of(LOW, HIGH))));
  }

  @Test
  void knowingHalfOfASplitLeavesNoGap() {
    Shard left = new Shard(1, 2, 0, new Interval(Position.MIN, Position.of("k5", false)), SERVERS);
    assertThat(redirect(invoke(SCAN).getFirst(), left))
        .map(Request::shard)
        .containsExactly(left, shards.getFirst());
  }

  @Test
  void aWriteKeepsItsIdAtTheNewOwnerAndOldRoutesAreIgnored() {
    Request first = invoke(new Put("k1", "a", "x")).getFirst();
    Shard moved = first.shard().movedTo(SERVERS.reversed());
    assertThat(redirect(first, moved)).map(Request::id).containsExactly(first.id());
    client.receive(NodeId.of("d1"), new Routes(shards));
    Request second = invoke(new Put("k1", "a", "y")).getFirst();
    assertThat(second.shard()).isEqualTo(moved);
    assertThat(second.id().session()).isNotEqualTo(first.id().session());
  }

  @Test
  void retriesRotateOverTheReplicasAndEndWithTheTimeout() {
    invoke(new Get("k1", "a"));
    context.runFor(Duration.ofSeconds(10));
    assertThat(context.takeSent())
        .map(FakeContext.Sent::to)
        .containsExactly("d1", "n2", "d1", "n3");
  }

  @Test
  void aBrokenConnectionDivertsOnlyTheRequestsThatWaitOnIt() {
    TableClient connected =
        new TableClient(context, config, List.of(NodeId.of("d1")), new InitialRoutes(shards));
    ConnectionListener<?> listener = (ConnectionListener<?>) connected;
    connected.invoke(new Get("k1", "a"), Duration.ofSeconds(1).toNanos(), outcomes::add);
    assertThat(context.takeSent()).map(FakeContext.Sent::to).containsExactly("n1");

    listener.disconnected(NodeId.of("n3"));
    context.runFor(Duration.ofMillis(100));
    assertThat(requests()).isEmpty();

    listener.disconnected(NodeId.of("n1"));
    context.runFor(Duration.ofMillis(100));
    assertThat(context.takeSent()).map(FakeContext.Sent::to).contains("n2");
  }

  @Test
  void aPartialAnswerWaitsForOneShardAndNamesTheOthers() {
    List<Request> sent = invoke(SCAN);
    context.runFor(Duration.ofMillis(60));
    assertThat(outcomes).isEmpty();
    answer(sent.getFirst(), LOW);
    answer(sent.getLast(), HIGH);
    Missing rest =
        new Missing(
            List.of("a", "b"),
            new Interval(Position.of("k51", false), Position.of("k99", false)),
            false);
    assertThat(outcomes)
        .containsExactly(new Outcome.Ok<>(new Partial(List.of(LOW), List.of(rest))));
  }
}
