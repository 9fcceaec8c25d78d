package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RpcCallerTest {
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(3);

  private sealed interface Message {}

  private record Request(RequestId id) implements Message {}

  private record Reply(RequestId id, String result) implements Message {}

  private final FakeContext<Message> context = new FakeContext<>("n9");
  private final RpcCaller<Message, Reply> caller =
      new RpcCaller<>(context, RETRY, Reply.class, Reply::id);
  private final List<Object> results = new ArrayList<>();

  private RequestId takeId() {
    return ((Request) context.takeSent().getFirst().message()).id();
  }

  private void reply(String server, RequestId id, String result) {
    assertThat(caller.receive(NodeId.of(server), new Reply(id, result))).isTrue();
  }

  @Test
  void retriesWithTheSameIdUntilTheFirstReply() {
    caller.call(SERVERS.getFirst(), Request::new, reply -> results.add(reply.result()));
    RequestId id = takeId();
    context.runFor(RETRY);
    assertThat(context.takeSent()).containsExactly(new FakeContext.Sent<>("n1", new Request(id)));

    reply("n1", id, "first");
    reply("n1", id, "second");
    context.runFor(RETRY.multipliedBy(3));

    assertThat(results).containsExactly("first");
    assertThat(context.takeSent()).isEmpty();
  }

  @Test
  void aQuorumCountsEachOfItsServersOnceAndRetriesOnlyTheSilentOnes() {
    caller.callQuorum(SERVERS, 2, Request::new, replies -> results.addAll(replies.keySet()));
    RequestId id = takeId();
    reply("n3", id, "a");
    reply("n3", id, "a");
    reply("n7", id, "a");
    context.runFor(RETRY);
    assertThat(results).isEmpty();
    assertThat(context.takeSent()).map(FakeContext.Sent::to).containsExactly("n1", "n2");

    reply("n1", id, "b");
    reply("n2", id, "c");

    assertThat(results).containsExactly(NodeId.of("n3"), NodeId.of("n1"));
  }

  @Test
  void aLateReplyDoesNotAnswerTheNextCallAndALateCancellationDoesNotEndIt() {
    RpcCaller.Call first = caller.call(SERVERS.getFirst(), Request::new, results::add);
    RequestId old = takeId();
    first.cancel();
    caller.call(SERVERS.getFirst(), Request::new, reply -> results.add(reply.result()));
    RequestId next = takeId();

    first.cancel();
    reply("n1", old, "late");
    reply("n1", next, "own");

    assertThat(results).containsExactly("own");
  }

  @Test
  void aReplyCacheExecutesConcurrentCallsInAnyOrder() {
    caller.call(SERVERS.getFirst(), Request::new, results::add);
    RequestId first = takeId();
    caller.call(SERVERS.getFirst(), Request::new, results::add);
    RequestId second = takeId();
    ReplyCache<String> cache = new ReplyCache<>();

    assertThat(List.of(cache.begin(second), cache.begin(first), cache.begin(first)))
        .containsExactly(true, true, false);
  }

  @Test
  void aCallbackMayMakeTheNextCall() {
    caller.call(
        SERVERS.getFirst(),
        Request::new,
        reply -> caller.call(SERVERS.getLast(), Request::new, results::add));
    reply("n1", takeId(), "a");
    context.runFor(RETRY);

    assertThat(context.takeSent()).map(FakeContext.Sent::to).containsExactly("n3", "n3");
  }

  @Test
  void otherMessagesAreLeftToTheNode() {
    caller.call(SERVERS.getFirst(), Request::new, results::add);

    assertThat(caller.receive(SERVERS.getFirst(), new Request(takeId()))).isFalse();
  }
}
