package dev.faultline.maelstrom.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.message.Json;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BuiltInServiceTest {
  private final RandomGenerator random = new SplittableRandom(1);

  private String send(BuiltInService service, String sender, String request) {
    return service
        .handle(sender, Json.parse(request.replace('\'', '"')), random)
        .map(reply -> Json.write(reply).replace('"', '\''))
        .orElse("no reply");
  }

  private int read(BuiltInService service, String sender) {
    return service
        .handle(sender, Json.body("read").put("key", "k"), random)
        .orElseThrow()
        .path("value")
        .asInt(-1);
  }

  private void write(BuiltInService service, int value) {
    send(service, "n0", "{'type':'write','key':'k','value':" + value + "}");
  }

  @Test
  void linKvComparesAnyJson() {
    BuiltInService store = BuiltInService.create("lin-kv");

    assertThat(
            Stream.of(
                    "{'type':'read','key':1}",
                    "{'type':'cas','key':1,'from':0,'to':1}",
                    "{'type':'cas','key':1,'to':{'a':[1,null],'b':2},'create_if_not_exists':true}",
                    "{'type':'read','key':'1'}",
                    "{'type':'cas','key':1,'from':'x','to':1}",
                    "{'type':'cas','key':1,'from':{'b':2,'a':[1,null]},'to':3}",
                    "{'type':'cas','key':1,'from':3.0,'to':4}",
                    "{'type':'read','key':1}",
                    "{'type':'ts'}")
                .map(request -> send(store, "n0", request).replace("\\", "")))
        .containsExactly(
            "{'type':'error','code':20,'text':'key does not exist'}",
            "{'type':'error','code':20,'text':'key does not exist'}",
            "{'type':'cas_ok'}",
            "{'type':'error','code':20,'text':'key does not exist'}",
            "{'type':'error','code':22,'text':'current value {'a' [1 nil], 'b' 2} is not 'x''}",
            "{'type':'cas_ok'}",
            "{'type':'error','code':22,'text':'current value 3 is not 3.0'}",
            "{'type':'read_ok','value':3}",
            "no reply");
  }

  @Test
  void seqKvReadsAreStaleButMonotonicAndCatchUp() {
    BuiltInService store = BuiltInService.create("seq-kv");
    IntStream.rangeClosed(1, 100).forEach(value -> write(store, value));
    List<List<Integer>> reads =
        IntStream.rangeClosed(1, 20)
            .mapToObj(node -> Stream.generate(() -> read(store, "n" + node)).limit(30).toList())
            .toList();

    assertThat(read(store, "n0")).isEqualTo(100);
    assertThat(reads)
        .anyMatch(values -> values.getFirst() < 90)
        .allSatisfy(
            values -> assertThat(values).isSorted().endsWith(100).allMatch(value -> value > 68));
  }

  @Test
  void aWriteToSeqKvMakesItsSenderCurrentAndACasNeverSucceedsOnAStaleValue() {
    BuiltInService store = BuiltInService.create("seq-kv");
    IntStream.rangeClosed(1, 3).forEach(value -> write(store, value));
    for (int node = 1; node <= 20; node++) {
      assertThat(send(store, "a" + node, "{'type':'cas','key':'k','from':2,'to':9}"))
          .contains("error");
      send(store, "b" + node, "{'type':'write','key':'other','value':" + node + "}");
      assertThat(read(store, "b" + node)).isEqualTo(3);
    }
  }

  @Test
  void lwwKvHasTwoReplicasAndCreatesNoKeyOnCas() {
    BuiltInService store = BuiltInService.create("lww-kv");
    assertThat(send(store, "n0", "{'type':'cas','key':'k','to':1,'create_if_not_exists':true}"))
        .contains("'code':20");
    write(store, 7);

    assertThat(Stream.generate(() -> read(store, "n0")).limit(30)).containsOnly(-1, 7);
  }

  @Test
  void linTsoCountsFromZero() {
    BuiltInService oracle = BuiltInService.create("lin-tso");

    assertThat(Stream.of("n0", "n1").map(node -> send(oracle, node, "{'type':'ts'}")))
        .containsExactly("{'type':'ts_ok','ts':0}", "{'type':'ts_ok','ts':1}");
  }
}
