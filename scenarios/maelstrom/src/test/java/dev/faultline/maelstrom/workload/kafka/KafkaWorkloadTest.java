package dev.faultline.maelstrom.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class KafkaWorkloadTest {
  private static final String LOAD =
      "workload: { service: kafka, clients: 6 }\npacing: { rate: 100/s }";

  private static final String THREE_SENDS_AND_POLLS =
      """
      workload: { service: kafka, clients: 2 }
      operations:
        - { at: 1s, client: c2, assign: { keys: [9] } }
        - { at: 2s, client: c1, send: { key: 9, msg: 11 } }
        - { at: 3s, client: c2, poll: {} }
        - { at: 4s, client: c1, send: { key: 9, msg: 12 } }
        - { at: 5s, client: c2, poll: {} }
        - { at: 6s, client: c1, send: { key: 9, msg: 13 } }
        - { at: 7s, client: c2, poll: {} }
      """;

  private static RunResult run(Supplier<LogNode> program, String yaml) {
    return new FakeCluster(node -> program.get().install(node)).run(yaml, "system.nodes=1");
  }

  private static void assertReports(Supplier<LogNode> program, String rule, String message) {
    Violation first = run(program, THREE_SENDS_AND_POLLS).violations().getFirst();

    assertThat(first.check()).isEqualTo("kafka/" + rule);
    assertThat(first.message()).isEqualTo(message);
    assertThat(first.operations()).isNotEmpty();
  }

  @Test
  void passesACorrectNodeWithSparseOffsets() {
    RunResult result = run(LogNode::new, LOAD);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    List<Record> operations = result.history().stream().map(Operation::operation).toList();
    assertThat(operations).hasAtLeastOneElementOfType(Crash.class);
    assertThat(operations).anyMatch(each -> each instanceof Assign all && all.keys().size() > 1);
    assertThat(operations).noneMatch(each -> each instanceof Send send && send.msg() > 16);
  }

  @ParameterizedTest
  @EnumSource(names = {"TXN_CONFLICT", "CRASH"})
  void passesANodeWhoseCommitsSometimesFail(ErrorCode code) {
    Supplier<LogNode> node =
        () ->
            new LogNode() {
              private int commits;

              @Override
              ObjectNode commit() {
                return ++commits % 3 == 0 ? code.body("not now") : super.commit();
              }
            };

    assertThat(run(node, LOAD).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void passesANodeThatReturnsOneMessageAtATime() {
    Supplier<LogNode> node =
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                Long first = log.ceilingKey(from);
                return first == null ? Map.of() : log.subMap(first, first + 1);
              }
            };

    assertThat(run(node, LOAD).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aClientKeepsThePositionsOfTheKeysThatItKeeps() {
    List<Long> asked = new ArrayList<>();
    Supplier<LogNode> node =
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                asked.add(from);
                return super.read(log, from);
              }
            };

    RunResult result =
        run(
            node,
            """
            workload: { service: kafka, clients: 1 }
            operations:
              - { at: 1s, client: c1, send: { key: 9, msg: 11 } }
              - { at: 2s, client: c1, assign: { keys: [9] } }
              - { at: 2.5s, client: c1, poll: {} }
              - { at: 3s, client: c1, assign: { keys: [9] } }
              - { at: 3.5s, client: c1, poll: {} }
              - { at: 4s, client: c1, assign: { keys: [] } }
              - { at: 5s, client: c1, assign: { keys: [9] } }
              - { at: 5.5s, client: c1, poll: {} }
              - { at: 6s, client: c1, crash: {} }
              - { at: 6.5s, client: c1, poll: {} }
            """);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(asked)
        .as("three polls with the key, and the final one")
        .containsExactly(0L, 2L, 0L, 0L);
  }

  @Test
  void eachClientCrashesAboutEveryThirtySeconds() {
    RunResult result =
        run(LogNode::new, "workload: { service: kafka, clients: 10 }\nduration: 120s");

    assertThat(result.history())
        .filteredOn(each -> each.operation() instanceof Crash)
        .as("40 under load, and 10 before the final polls")
        .hasSizeBetween(40, 60);
  }

  @Test
  void reportsTwoMessagesAtOneOffset() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              long nextOffset() {
                return 0;
              }
            },
        "unique-offsets",
        "key 9 has two messages at one offset: c1 got offset 0 for message 11, but c1 got offset 0 for message 12");
  }

  @Test
  void reportsADuplicate() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              ObjectNode send(NavigableMap<Long, JsonNode> log, JsonNode msg) {
                log.put(nextOffset(), msg);
                return super.send(log, msg);
              }
            },
        "no-duplicates",
        "key 9 has one message at two offsets: c1 got offset 2 for message 11, but c2 polled message 11 at offset 1");
  }

  @Test
  void reportsAMessageBeforeItWasSent() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                log.put(2L, Json.parse("12"));
                return super.read(log, from);
              }
            },
        "only-sent-messages",
        "c2 polled message 12 from key 9, to which no client had sent it");
  }

  private static LogNode appendingDespite(ErrorCode code) {
    return new LogNode() {
      @Override
      ObjectNode send(NavigableMap<Long, JsonNode> log, JsonNode msg) {
        ObjectNode reply = super.send(log, msg);
        return msg.intValue() == 12 ? code.body("no") : reply;
      }
    };
  }

  @Test
  void reportsTheMessageOfAFailedSendButNotOfAnUnknownOne() {
    assertReports(
        () -> appendingDespite(ErrorCode.ABORT),
        "no-aborted-reads",
        "c2 polled message 12 from key 9, although c1's send of it failed with the definite error abort");
    assertThat(run(() -> appendingDespite(ErrorCode.TIMEOUT), THREE_SENDS_AND_POLLS).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void reportsSendsWhoseOffsetsDecrease() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              long nextOffset() {
                return 10 - super.nextOffset();
              }
            },
        "monotonic-sends",
        "c1 sent two messages to key 9, one after the other, but the log has the first, message 11 at offset 9, after the second, message 12 at offset 8");
  }

  @Test
  void reportsAPollThatIgnoresItsOffset() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                return log;
              }
            },
        "monotonic-polls",
        "c2 polled offset 1 of key 9 and then offset 1, when it asked for 2; offsets must increase");
  }

  @Test
  void reportsAPollInTheWrongOrder() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                return log.tailMap(from, true).descendingMap();
              }
            },
        "monotonic-polls",
        "c1 polled offset 3 of key 9 and then offset 2 in the same poll; offsets must increase");
  }

  @Test
  void reportsASkipEvenIfALaterPollReturnsTheMessage() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
                return log.tailMap(from == 2 ? 3 : from);
              }
            },
        "no-poll-skips",
        "c2 polled offset 1 of key 9 and then offset 3, when it asked for 2; it skipped a message, since c1 got offset 2 for message 12");
  }

  private static LogNode losing(int lost) {
    return new LogNode() {
      @Override
      ObjectNode send(NavigableMap<Long, JsonNode> log, JsonNode msg) {
        return super.send(msg.intValue() == lost ? new TreeMap<>() : log, msg);
      }
    };
  }

  @Test
  void reportsALostMessage() {
    assertReports(
        () -> losing(11),
        "no-lost-writes",
        "c1 got offset 1 for message 11 of key 9, but no poll ever returned it; c2 polled from offset 0 up to 3 without it");
  }

  @Test
  void waitsTenSecondsForTheLastMessage() {
    RunResult result = run(() -> losing(13), THREE_SENDS_AND_POLLS);

    assertThat(result.violations())
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.message()).contains("message 13", "after the recovery");
          assertThat(violation.needsRecovery()).isTrue();
        });
    assertThat(result.history().getLast().outcome()).isInstanceOf(Outcome.Ok.class);
    assertThat(result.history().getLast().invoked() / 1e9).isBetween(29.0, 30.5);
  }

  @Test
  void reportsFinalPollsThatAllFail() {
    assertReports(
        () ->
            new LogNode() {
              @Override
              ObjectNode commit() {
                return ErrorCode.NOT_SUPPORTED.body("no");
              }
            },
        "final-polls",
        "acknowledged messages were never polled, because no poll succeeded after the recovery; c2's last one failed with the error not-supported");
  }

  @Test
  void aLimitDuringTheFinalPollsViolatesNothing() {
    FakeCluster cluster =
        new FakeCluster(node -> {
          new LogNode().install(node);
          node.after(
              Duration.ofSeconds(15),
              () -> node.on("poll", in -> node.end(EndCause.LIMIT, "used too much")));
        });

    RunResult result =
        cluster.run(
            "workload: { service: kafka, clients: 1 }\noperations: [{ at: 1s, client: c1, send: { key: 9, msg: 11 } }]",
            "system.nodes=1");

    assertThat(result.violations()).isEmpty();
    assertThat(result.undecided()).containsExactly("n0 used too much");
  }

  @Test
  void cannotFindALostMessageWithoutFinalPolls() {
    assertThat(run(() -> losing(13), THREE_SENDS_AND_POLLS + "recovery: false").verdict())
        .isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aLostMessageShrinksToItsSend() {
    FakeCluster cluster = new FakeCluster(node -> losing(2).install(node));
    Scenario found = cluster.load(LOAD, "system.nodes=1", "pacing.rate=5/s");

    ShrinkResult minimal =
        new Shrinker(cluster.protocols(), "test", ShrinkLimits.USUAL.withRuns(200))
            .shrink(found)
            .orElseThrow();

    assertThat(minimal.scenario().operations())
        .singleElement()
        .satisfies(each -> assertThat(each.operation()).isInstanceOf(Send.class));
    String file = new ScenarioWriter(cluster.protocols()).printBriefly(minimal.scenario());
    assertThat(cluster.run(file).violations())
        .extracting(Violation::check)
        .containsExactly("kafka/no-lost-writes");
  }

  @Test
  void describesOperationsInWords() {
    List<String> words =
        run(LogNode::new, THREE_SENDS_AND_POLLS).history().stream()
            .map(each ->
                new KafkaWorkload()
                    .describe(
                        each.operation(), Optional.of(((Outcome.Ok<?>) each.outcome()).result())))
            .toList();

    assertThat(words)
        .startsWith(
            "assigned key 9",
            "sent message 11 to key 9 at offset 1",
            "polled key 9: 11 at offset 1");
  }

  @Test
  void cannotCheckARepeatedMessage() {
    RunResult result = run(LogNode::new, THREE_SENDS_AND_POLLS.replace("msg: 13", "msg: 11"));

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  /**
   * Sends messages to a node that returns one per poll, and delays each reply to a poll or commit.
   */
  private static RunResult withSlowPolls(int messages, Duration delay) {
    String sends =
        IntStream.rangeClosed(1, messages)
            .mapToObj(n -> "{ at: " + n + "00ms, client: c1, send: { key: 1, msg: " + n + " } }")
            .collect(Collectors.joining(", ", "operations: [", "]"));
    return new FakeCluster(
            node -> {
              node.answer("send", in -> Json.body("send_ok").set("offset", in.get("msg")));
              node.on(
                  "poll",
                  in -> {
                    long next = Math.max(1, in.get("offsets").get("1").longValue());
                    JsonNode msgs = Json.parse("{\"1\":[[" + next + "," + next + "]]}");
                    node.after(delay, () -> node.reply(in, Json.body("poll_ok").set("msgs", msgs)));
                  });
              node.on(
                  "commit_offsets",
                  in -> node.after(delay, () -> node.reply(in, Json.body("commit_offsets_ok"))));
            })
        .run("workload: { service: kafka }\n" + sends, "system.nodes=1");
  }

  @ParameterizedTest
  @CsvSource({"16, 250, PASS", "30, 250, UNDECIDED", "1, 2600, PASS", "1, 5100, VIOLATION"})
  void slowFinalPollsFollowEachOtherWithATimeoutForEachRequest(
      int messages, int millis, Verdict verdict) {
    assertThat(withSlowPolls(messages, Duration.ofMillis(millis)).verdict()).isEqualTo(verdict);
  }

  @Test
  void aRequestWithoutAReplyEndsAfterOneTimeout() {
    Operation poll = withSlowPolls(1, Duration.ofSeconds(6)).history().getLast();

    assertThat(poll.completed() - poll.invoked()).isEqualTo(5_000_000_000L);
  }

  @Test
  void theCrashBeforeTheFinalPollsIsNoSuccessAsInMaelstrom() {
    RunResult result = withSlowPolls(1, Duration.ZERO);

    assertThat(result.measurements().value("okFraction").orElseThrow().amount())
        .as("a send, a rewind and a poll, but not the crash")
        .isEqualTo(0.75);
  }

  @Test
  void aNegativeOffsetIsMalformed() {
    RunResult result =
        run(
            () ->
                new LogNode() {
                  @Override
                  long nextOffset() {
                    return super.nextOffset() - 10;
                  }
                },
            THREE_SENDS_AND_POLLS);

    assertThat(result.violations())
        .extracting(Violation::message)
        .anyMatch(message -> message.contains("offset must be from 0"));
  }
}
