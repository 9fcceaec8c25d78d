package dev.faultline.protocols.sharded.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import java.util.ArrayDeque;
import java.util.Deque;

/** Assigns request ids. Servers remember one write per session, so each open write has its own. */
final class RequestIdAllocator {
  private final Context<?> context;
  private final Deque<Session> idle = new ArrayDeque<>();
  private long lastNumber;

  RequestIdAllocator(Context<?> context) {
    this.context = context;
  }

  /** Returns an id whose session is in use until {@link #release}. */
  RequestId forWrite() {
    Session session =
        idle.isEmpty() ? new Session(context.self(), context.random().nextLong()) : idle.pop();
    return new RequestId(session, ++lastNumber);
  }

  RequestId forRead() {
    RequestId id = forWrite();
    release(id);
    return id;
  }

  void release(RequestId id) {
    idle.push(id.session());
  }
}
