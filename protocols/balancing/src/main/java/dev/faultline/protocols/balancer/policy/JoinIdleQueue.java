package dev.faultline.protocols.balancer.policy;

import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Picks the server that first reported being idle, or a random one if none has: JIQ-Random of Lu
 * and others, "Join-Idle-Queue", Performance Evaluation 2011.
 */
final class JoinIdleQueue implements Policy {
  private final NavigableMap<Long, Host> notices = new TreeMap<>();
  private final BitSet idle = new BitSet();
  private final PerList<Cursor> cursors = new PerList<>(Cursor::new);
  private long received;

  /** One host list's read position in the notices. It skips other hosts' notices and keeps them. */
  private static final class Cursor {
    private final BitSet members;
    private long read;

    Cursor(List<Host> hosts) {
      members = PerList.indexes(hosts);
    }
  }

  @Override
  public Host pick(Pick pick) {
    Cursor cursor = cursors.of(pick.hosts());
    for (var notice = notices.higherEntry(cursor.read);
        notice != null;
        notice = notices.higherEntry(cursor.read)) {
      cursor.read = notice.getKey();
      Host host = notice.getValue();
      if (cursor.members.get(host.index())) {
        notices.remove(notice.getKey());
        idle.clear(host.index());
        return host;
      }
    }
    return pick.any();
  }

  @Override
  public void idle(Host host) {
    if (!idle.get(host.index())) {
      idle.set(host.index());
      notices.put(++received, host);
    }
  }
}
