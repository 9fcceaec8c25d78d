package dev.faultline.protocols.mqtt.system;

import dev.faultline.figures.Metric;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory.Delivery;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** When the messages were published that a device saw succeed and a subscriber lost. */
final class LostDeliveries {
  // Both are in the order of publication.
  private final List<Delivery> completed;
  private final List<Delivery> lost;

  LostDeliveries(List<Delivery> all) {
    this.completed =
        all.stream().filter(each -> each.isCompleted() && !each.wasLostWithDevice()).toList();
    this.lost = completed.stream().filter(LostDeliveries::isLost).toList();
  }

  private static boolean isLost(Delivery delivery) {
    return delivery.isMissing() && !delivery.isOutstanding();
  }

  UnseenLoss asUnseenLoss(List<Metric> figures) {
    return new UnseenLoss(
        UnseenLoss.Kind.DISCARDED,
        (from, to) -> (double) count(lost, from, to) / Math.max(1, count(completed, from, to)),
        longestGap(),
        figures,
        /* isExpected= */ false);
  }

  private static int count(List<Delivery> deliveries, long from, long to) {
    return BinarySearch.countWhile(
        BinarySearch.since(from, deliveries, Delivery::publishedAt),
        each -> each.publishedAt() < to);
  }

  /** Returns the longest period of which one subscriber lost every message. */
  private long longestGap() {
    Map<NodeId, Long> gapStarts = new HashMap<>();
    long longest = 0;
    for (Delivery delivery : completed) {
      if (isLost(delivery)) {
        long start =
            gapStarts.computeIfAbsent(delivery.subscriber(), any -> delivery.publishedAt());
        longest = Math.max(longest, delivery.publishedAt() - start);
      } else {
        gapStarts.remove(delivery.subscriber());
      }
    }
    return longest;
  }
}
