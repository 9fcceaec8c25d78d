package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Detects calls that the network duplicated, within one incarnation of the receiver. */
public final class DuplicateFilter {
  /** The window size. A call that half as many later calls overtake may count as a duplicate. */
  static final int WINDOW = 1 << 20;

  private static final int SLIDE_EVERY = 1024;

  /** The latest window of each sender. */
  private final NodeIdMap<Window> windows = new NodeIdMap<>();

  boolean isFirstCopy(NodeId from, Call call) {
    return isFirstCopy(from, call.session(), call.sequence());
  }

  /** Returns whether a sequence number of a sender's incarnation has arrived for the first time. */
  public boolean isFirstCopy(NodeId from, int session, long sequence) {
    Window latest = windows.get(from);
    Window window = latest;
    while (window != null && window.session != session) {
      window = window.earlier;
    }
    if (window == null) {
      window = new Window(session, latest);
      windows.put(from, window);
    }
    return window.add(sequence);
  }

  /** The received sequence numbers of one session: all below {@code base}, and a bit set above. */
  private static final class Window {
    private final int session;
    private final @Nullable Window earlier;
    private long base = 1;
    private long highest;
    private BitSet seen = new BitSet();

    Window(int session, @Nullable Window earlier) {
      this.session = session;
      this.earlier = earlier;
    }

    boolean add(long sequence) {
      if (sequence < base) {
        return false;
      }
      boolean inOrder = sequence == base && highest < base;
      highest = Math.max(highest, sequence);
      if (inOrder) {
        base++;
        return true;
      }
      if (sequence - base >= WINDOW) {
        slide(sequence - base - WINDOW / 2);
      }
      int offset = (int) (sequence - base);
      boolean isNew = !seen.get(offset);
      seen.set(offset);
      if (sequence % SLIDE_EVERY == 0 && seen.get(0)) {
        slide(seen.nextClearBit(0));
      }
      return isNew;
    }

    private void slide(long by) {
      seen = seen.get((int) Math.min(by, seen.length()), seen.length());
      base += by;
    }
  }
}
