package dev.faultline.protocols.balancer.policy;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The server that first said it was idle, or any when none has: JIQ-Random of Lu and others,
 * "Join-Idle-Queue", Performance Evaluation 2011.
 */
final class JoinIdleQueue implements Policy {
  private final SequencedSet<Host> idle = new LinkedHashSet<>();

  @Override
  public Host pick(Pick pick) {
    while (!idle.isEmpty()) {
      Host first = idle.removeFirst();
      if (pick.hosts().contains(first)) {
        return first;
      }
    }
    return pick.any();
  }

  @Override
  public void idle(Host host) {
    idle.add(host);
  }
}
