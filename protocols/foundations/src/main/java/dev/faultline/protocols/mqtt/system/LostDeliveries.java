package dev.faultline.protocols.mqtt.system;

import dev.faultline.figures.Metric;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory.Delivery;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** When the messages were published that a device saw succeed and a subscriber lost. */
final class LostDeliveries {
  // Both are in the order of publication.
  private final List<Delivery> completed;
  private final List<Delivery> lost;

  LostDeliveries(List<Delivery> all) {
    this.completed =
        all.stream().filter(each -> each.isCompleted() && !each.wasLostWithDevice()).toList();
    this.lost = completed.stream().filter(Delivery::isLost).toList();
  }

  UnseenLoss asUnseenLoss(List<Metric> figures) {
    return new UnseenLoss(
        publicationTimes(),
        (from, to) -> (double) count(lost, from, to) / Math.max(1, count(completed, from, to)),
        Math.max(
            longestGap(Delivery::subscriber, Delivery::isLost),
            longestGap(Delivery::device, Delivery::wasLostOnFirstHop)),
        figures,
        /* isExpected= */ false);
  }

  private static int count(List<Delivery> deliveries, long from, long to) {
    return BinarySearch.countWhile(
        BinarySearch.since(from, deliveries, Delivery::publishedAt),
        each -> each.publishedAt() < to);
  }

  /** Counts a message once, however many subscribers lost it. */
  private List<Long> publicationTimes() {
    return IntStream.range(0, lost.size())
        .filter(i -> i == 0 || !lost.get(i).hasSameMessage(lost.get(i - 1)))
        .mapToObj(i -> lost.get(i).publishedAt())
        .toList();
  }

  /**
   * Returns the longest period in which every delivery to or from one node was lost in some way.
   */
  private long longestGap(Function<Delivery, NodeId> nodeOf, Predicate<Delivery> isLost) {
    Map<NodeId, Long> gapStarts = new HashMap<>();
    long longest = 0;
    for (Delivery delivery : completed) {
      NodeId node = nodeOf.apply(delivery);
      if (isLost.test(delivery)) {
        long start = gapStarts.computeIfAbsent(node, any -> delivery.publishedAt());
        longest = Math.max(longest, delivery.publishedAt() - start);
      } else {
        gapStarts.remove(node);
      }
    }
    return longest;
  }
}
