package dev.faultline.consistency;

import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures the lag of the reads of one register or set. */
final class KeyStaleness {

  /** By completion. */
  private final List<Acknowledged> acknowledged = new ArrayList<>();

  /** For each update of unknown outcome that was read, when the first such read completed. */
  private final Map<Integer, Long> firstSeen = new HashMap<>();

  /** For each repeated value, the freshest of each prefix of its candidates. */
  private final Map<Access, List<WritesObservedByRead>> freshestByValue = new HashMap<>();

  /** An update, and the earliest invocation among it and those that completed later. */
  private record Acknowledged(WriteAccess update, long completed, long earliestInvocation) {}

  KeyStaleness(KeyHistory key) {
    long earliest = Long.MAX_VALUE;
    for (WriteAccess update :
        key.updates.stream()
            .filter(each -> each.event().isOk())
            .sorted(Comparator.comparing(WriteAccess::event, HistoryEvent.BY_COMPLETION.reversed()))
            .toList()) {
      earliest = Math.min(earliest, update.event().invoked());
      acknowledged.add(new Acknowledged(update, update.event().completed(), earliest));
    }
    Collections.reverse(acknowledged);
    for (ReadAccess read : key.reads) {
      WriteAccess base =
          read.candidates().isUnique() ? read.candidates().all().getFirst().base() : null;
      if (base != null && !base.event().isOk()) {
        firstSeen.merge(base.id(), read.event().completed(), Math::min);
      }
    }
  }

  /** Returns the least lag that explains a read; empty if it cannot be traced to earlier writes. */
  Optional<ReadStaleness> lagOf(ReadAccess read) {
    List<WritesObservedByRead> candidates = read.candidates().invokedBy(read.event().completed());
    if (candidates.isEmpty() || !read.candidates().complete()) {
      return Optional.empty();
    }
    WritesObservedByRead newest = candidates.getLast();
    ReadStaleness least = lag(read.event(), newest);
    if (candidates.size() > 1 && least.isStale()) {
      List<WritesObservedByRead> freshest =
          freshestByValue.computeIfAbsent(
              read.access(), value -> freshestOfPrefixes(read.candidates().all()));
      for (int i = candidates.size() - 2;
          i >= 0 && least.isStale() && freshness(freshest.get(i)) >= writtenBy(newest);
          i--) {
        least =
            least.min(lag(read.event(), freshest.get(i))).min(lag(read.event(), candidates.get(i)));
      }
    }
    return Optional.of(least);
  }

  private List<WritesObservedByRead> freshestOfPrefixes(List<WritesObservedByRead> candidates) {
    List<WritesObservedByRead> freshest = new ArrayList<>(candidates);
    for (int i = 1; i < freshest.size(); i++) {
      if (freshness(freshest.get(i - 1)) > freshness(freshest.get(i))) {
        freshest.set(i, freshest.get(i - 1));
      }
    }
    return freshest;
  }

  /** Returns a time such that a value misses all writes that began after it. */
  private long freshness(WritesObservedByRead sources) {
    return sources.additions().isEmpty() ? writtenBy(sources) : Long.MAX_VALUE;
  }

  /** Returns the time by which the base of a value had certainly been written. */
  private long writtenBy(WritesObservedByRead sources) {
    WriteAccess base = sources.base();
    if (base == null) {
      return Long.MIN_VALUE;
    }
    return base.event().isOk()
        ? base.event().completed()
        : firstSeen.getOrDefault(base.id(), Long.MAX_VALUE);
  }

  private ReadStaleness lag(HistoryEvent read, WritesObservedByRead sources) {
    long written = writtenBy(sources);
    WriteAccess base = sources.base();
    int[] contained = sources.all().stream().mapToInt(WriteAccess::id).toArray();
    Arrays.sort(contained);
    long lastContained =
        sources.all().stream()
            .map(WriteAccess::event)
            .filter(HistoryEvent::isOk)
            .mapToLong(HistoryEvent::completed)
            .max()
            .orElse(Long.MIN_VALUE);
    int beforeRead =
        BinarySearch.countWhile(acknowledged, each -> each.completed() < read.invoked());
    ReadStaleness lag = ReadStaleness.NONE;
    int index = BinarySearch.countWhile(acknowledged, each -> each.completed() < written);
    while (index < acknowledged.size() && acknowledged.get(index).completed() <= read.invoked()) {
      Acknowledged next = acknowledged.get(index);
      HistoryEvent write = next.update().event();
      boolean restIsMissed =
          index < beforeRead
              && next.earliestInvocation() > written
              && next.completed() > lastContained;
      int count = restIsMissed ? beforeRead - index : 1;
      boolean newer =
          base == null || written < write.invoked() || base.event().precedesInSession(write);
      if (newer
          && write.precedesInRealTime(read)
          && Arrays.binarySearch(contained, next.update().id()) < 0) {
        lag = lag.plus(new ReadStaleness(count, read.invoked() - next.completed()));
      }
      index += count;
    }
    return lag;
  }
}
