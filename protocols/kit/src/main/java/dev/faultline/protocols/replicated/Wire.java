package dev.faultline.protocols.replicated;

import dev.faultline.service.KvOperation;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * How a client's requests, and the replies to them, travel in the messages of a protocol.
 *
 * @param <M> those messages
 */
@API(status = API.Status.STABLE)
public interface Wire<M> {
  /**
   * A request for a server.
   *
   * @param sequence number of the operation in its session, from 1
   */
  M request(Session session, long sequence, KvOperation operation);

  /**
   * A request for a session; null where clients draw their own, as they do unless a protocol says
   * otherwise.
   *
   * @param asking the client's own, for the answer
   * @param sequence number of the operation that waits for it
   */
  default @Nullable M openSession(Session asking, long sequence) {
    return null;
  }

  /** What a message tells a client; null when it is not for clients. */
  @Nullable Reply reply(M message);
}
