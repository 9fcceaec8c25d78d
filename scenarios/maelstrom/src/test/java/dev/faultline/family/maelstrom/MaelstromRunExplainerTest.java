package dev.faultline.family.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.reports.story.Story;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MaelstromRunExplainerTest {
  private static final String COUNTER =
      "workload: { service: g-counter, clients: 3 }\nduration: 1s\n";
  private static final String ONE_ADD =
      COUNTER + "operations: [{ at: 100ms, client: c2, add: { delta: 3 } }]";

  /** As with a real process, the output leaves in a later event. */
  private static void soon(FakeNode node, Runnable action) {
    node.after(Duration.ofNanos(50_000), action);
  }

  private static void read(FakeNode node, String store, IntConsumer then) {
    soon(
        node,
        () ->
            node.call(
                store,
                Json.body("read").put("key", "sum"),
                reply -> soon(node, () -> then.accept(reply.get("value").asInt(0)))));
  }

  private static Consumer<FakeNode> counter(String store) {
    return node -> {
      node.log("starting");
      node.on(
          "read",
          in -> read(node, store, sum -> node.reply(in, Json.body("read_ok").put("value", sum))));
      node.on(
          "add",
          in ->
              read(
                  node,
                  store,
                  sum -> {
                    node.log("adding to " + sum);
                    node.call(
                        store,
                        Json.body("write")
                            .put("key", "sum")
                            .put("value", sum + in.get("delta").asInt()),
                        reply -> soon(node, () -> node.reply(in, Json.body("add_ok"))));
                  }));
    };
  }

  private static ExplanationInput record(
      Consumer<FakeNode> program, String yaml, String... overrides) {
    FakeCluster cluster = new FakeCluster(program);
    return new Execution(cluster.load(yaml, overrides), cluster.protocols(), false)
        .record(Progress.NONE)
        .account();
  }

  private static List<String> steps(ExplanationInput account) {
    List<String> steps =
        ExplanationBuilder.of(account).steps().stream().map(Story.Step::text).toList();
    assertThat(steps).noneMatch(step -> step.matches(".*(timer|wake-up|set-up|sends nothing).*"));
    return steps;
  }

  @Test
  void aLostUpdateShowsBothWritesAndTheLinesAroundThem() {
    ExplanationInput account =
        record(
            counter("lin-kv"),
            COUNTER
                + """
                operations:
                  - { at: 100ms, client: c2, add: { delta: 3 } }
                  - { at: 100ms, client: c3, add: { delta: 3 } }
                """);

    assertThat(steps(account))
        .containsSubsequence(
            "c2 asks n1: add 3.",
            "n1 sends write(key sum, value 3) to lin-kv, which answers write_ok.",
            "c2 added 3 through n1.")
        .contains("n2 sends write(key sum, value 3) to lin-kv, which answers write_ok.")
        .noneMatch(step -> step.contains("stale"));
    assertThat(NodeLogExcerpt.of(account, ExplanationBuilder.of(account)))
        .flatMap(NodeLogExcerpt::entries)
        .map(entry -> entry.line().text())
        .containsExactly("adding to 0", "adding to 0");
  }

  @Test
  void aStaleReadIsCalledLegal() {
    ExplanationInput account =
        IntStream.rangeClosed(1, 20)
            .mapToObj(seed -> record(counter("seq-kv"), ONE_ADD, "seed=" + seed))
            .filter(run -> run.violation().isPresent())
            .findFirst()
            .orElseThrow();

    assertThat(steps(account))
        .filteredOn(step -> step.contains("stale"))
        .singleElement()
        .asString()
        .contains("sends read(key sum) to seq-kv, which answers error(code 20")
        .endsWith(": a legal stale read; the newest value is 3.");
  }

  @Test
  void aMessageThatIsSentAfterTheReplyAndLostIsShown() {
    ExplanationInput account =
        record(
            node -> {
              node.answer("read", in -> Json.body("read_ok").put("value", 0));
              node.answer(
                  "add",
                  in -> {
                    node.after(
                        Duration.ofMillis(200),
                        () ->
                            node.peers()
                                .forEach(peer ->
                                    node.send(
                                        peer, Json.body("gossip").set("delta", in.get("delta")))));
                    return Json.body("add_ok");
                  });
            },
            ONE_ADD + "\nfaults: [{ at: 50ms, partition: { isolate: n1 } }]");

    assertThat(steps(account)).contains("n1 sends gossip(delta 3) to n0 and n2 (lost: cut off).");
  }

  @Test
  void aCrashFollowsTheLastMessagesOfItsNode() {
    ExplanationInput account =
        record(
            node ->
                node.on(
                    "add",
                    in ->
                        read(
                            node,
                            "lin-kv",
                            sum -> node.end(EndCause.EXIT, "exited with status 2"))),
            ONE_ADD);

    assertThat(steps(account))
        .satisfiesExactly(
            step -> assertThat(step).isEqualTo("c2 sends add(delta 3) to n1."),
            step -> assertThat(step).startsWith("n1 sends read(key sum) to lin-kv"),
            step -> assertThat(step).startsWith("n1 exited with status 2"));
  }

  @Test
  void aMalformedReplyFollowsItsRequest() {
    ExplanationInput account =
        record(
            node -> {
              counter("lin-kv").accept(node);
              node.on("add", in -> soon(node, () -> node.reply(in, Json.body("added"))));
            },
            ONE_ADD);

    assertThat(steps(account)).startsWith("c2 sends add(delta 3) to n1.", "n1 sends added to c2.");
  }

  @Test
  void aPartitionThatMissesTheCallsOfAServiceSaysWhy() {
    ExplanationInput account =
        record(counter("lin-kv"), ONE_ADD + "\nfaults: [{ at: 50ms, partition: { isolate: n1 } }]");

    assertThat(account.result().computeIdleFaults().getFirst().why())
        .endsWith("never cut off clients or services");
  }
}
