package dev.faultline.flow;

import static dev.faultline.flow.Racks.n;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fixtures.Faults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks measured rates against the definition of max-min fairness, after each random change. */
class MaxMinFairnessTest {
  private static final int NODES = 8;
  private static final long BYTES = 100_000;
  private static final double ERROR = 1e-5;

  private record Copy(FlowHandle activity, List<String> resources) {}

  @ParameterizedTest
  @ValueSource(ints = {5, 12, 18, 25, 1000})
  void everyTransferHasASaturatedResourceOnWhichNoneIsFaster(int uplink) {
    Random random = new Random(uplink);
    Racks racks =
        new Racks(
            NODES,
            "10kB/s",
            "6kB/s",
            uplink + "kB/s",
            Faults.fault("slow", 100, 100, new Effect.SlowDisk(Faults.named("n1"), 5)));
    List<Copy> copies = new ArrayList<>();
    for (int milli = 0; milli < 400; milli++) {
      for (int change = random.nextInt(3); change > 0; change--) {
        if (random.nextInt(24) < copies.size()) {
          copies.remove(random.nextInt(copies.size())).activity().cancel();
        } else {
          copies.add(start(racks, random.ints(2 + random.nextInt(2), 1, NODES + 1).toArray()));
        }
      }
      boolean isSlow = milli >= 100 && milli < 200;
      assertFair(
          measure(racks, copies),
          resource ->
              switch (resource.split(" ")[0]) {
                case "disk" -> isSlow && resource.equals("disk 1") ? 2 : 10;
                case "node" -> 6;
                default -> uplink;
              });
    }
  }

  private static Copy start(Racks racks, int[] path) {
    List<String> resources = new ArrayList<>(List.of("disk " + path[0]));
    for (int i = 1; i < path.length; i++) {
      resources.add("disk " + path[i]);
      if (path[i] != path[i - 1]) {
        resources.addAll(List.of("node out " + path[i - 1], "node in " + path[i]));
      }
      if (path[i] % 2 != path[i - 1] % 2) {
        resources.add("rack " + path[i] % 2);
      }
    }
    BulkTransfer transfer =
        BulkTransfer.copy(
            n(path[0]), Arrays.stream(path).skip(1).mapToObj(Racks::n).toList(), BYTES);
    return new Copy(
        racks.hardware(n(path[0])).transfer(transfer, 1, () -> {}, peer -> {}), resources);
  }

  private static Map<Copy, Double> measure(Racks racks, List<Copy> copies) {
    Map<Copy, Double> bytes = new LinkedHashMap<>();
    copies.forEach(copy -> bytes.put(copy, copy.activity().progress()));
    racks.runFor(1);
    bytes.replaceAll((copy, before) -> (copy.activity().progress() - before) * BYTES);
    return bytes;
  }

  private static void assertFair(Map<Copy, Double> rates, ToIntFunction<String> capacity) {
    Map<String, DoubleSummaryStatistics> use = new TreeMap<>();
    rates.forEach((copy, rate) ->
        copy.resources()
            .forEach(each ->
                use.computeIfAbsent(each, first -> new DoubleSummaryStatistics()).accept(rate)));
    use.forEach((resource, all) ->
        assertThat(all.getSum()).as(resource).isLessThan(capacity.applyAsInt(resource) + ERROR));
    rates.forEach((copy, rate) ->
        assertThat(copy.resources())
            .anyMatch(each ->
                use.get(each).getSum() > capacity.applyAsInt(each) - ERROR
                    && use.get(each).getMax() < rate + ERROR));
  }
}
