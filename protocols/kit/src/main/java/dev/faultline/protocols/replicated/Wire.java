package dev.faultline.protocols.replicated;

import dev.faultline.service.KvOperation;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A codec between a key-value client's requests and replies and a protocol's messages.
 *
 * @param <M> those messages
 */
@API(status = API.Status.STABLE)
public interface Wire<M> {
  /**
   * Creates a request message.
   *
   * @param sequence number of the operation in its session, from 1
   */
  M request(Session session, long sequence, KvOperation operation);

  /**
   * Creates a session registration request; null by default, which means that clients draw their
   * own session ids.
   *
   * @param asking the client's provisional session, to which the reply goes
   * @param sequence the number of the operation that waits for the session
   */
  default @Nullable M openSession(Session asking, long sequence) {
    return null;
  }

  /** Returns the reply in a message, or null if the message is not a reply. */
  @Nullable Reply reply(M message);
}
