package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TcpSegment;
import dev.faultline.trace.DecodedSegment;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes the protocol of a TCP connection, and decodes its segments while that is possible. */
final class Connection {
  /** This many bytes suffice to recognize each protocol. */
  private static final int MAX_OPENING = 64;

  private final Transcript transcript;
  private final Map<String, Transaction> prepared;
  private @Nullable Conversation conversation;
  private String opening = "";
  private boolean isOpaque;
  private boolean hasClientEnded;
  private boolean hasServerEnded;

  /**
   * @param prepared the server's prepared transactions by their identifiers, which all of its
   *     connections share
   */
  Connection(Transcript transcript, Map<String, Transaction> prepared) {
    this.transcript = transcript;
    this.prepared = prepared;
  }

  Optional<DecodedSegment> decode(long time, boolean isFromClient, TcpSegment segment) {
    transcript.beginSegment(time);
    if (segment instanceof TcpSegment.Fin || segment instanceof TcpSegment.Rst) {
      if (isFromClient && !hasServerEnded) {
        transcript.clientClosed();
      }
      hasClientEnded |= isFromClient;
      hasServerEnded |= !isFromClient;
      if (hasServerEnded) {
        transcript.endLockWait(time);
      }
      return transcript.closedBy(segment);
    }
    if (segment.payload().isEmpty()) {
      return Optional.empty();
    }
    isOpaque = isOpaque || !parse(isFromClient, segment.payload());
    if (isOpaque) {
      transcript.abandon();
    }
    return (isOpaque || conversation == null) && transcript.isSegmentEmpty()
        ? Optional.empty()
        : Optional.of(transcript.endSegment(segment, isFromClient));
  }

  void lockWait(long time, boolean isWaiting) {
    if (isWaiting && conversation != null) {
      transcript.beginLockWait(time, conversation.inProgress());
    } else {
      transcript.endLockWait(time);
    }
  }

  /** Returns whether no further segment can be decoded. */
  boolean isFinished() {
    return isOpaque || (hasClientEnded && hasServerEnded);
  }

  private boolean parse(boolean isFromClient, String bytes) {
    if (conversation != null) {
      return isFromClient ? conversation.fromClient(bytes) : conversation.fromServer(bytes);
    }
    if (!isFromClient) {
      return false;
    }
    String received = opening + bytes;
    if (PostgresConversation.opens(received)) {
      conversation = new PostgresConversation(transcript, prepared);
    } else if (HttpConversation.opens(received)) {
      conversation = new HttpConversation(transcript);
    } else if (RedisConversation.opens(received)) {
      conversation = new RedisConversation(transcript);
    } else {
      opening = received;
      return received.length() < MAX_OPENING;
    }
    return conversation.fromClient(received);
  }
}
