package dev.faultline.protocols.kit;

/** Thrown by a node for a message that only nodes of another role may receive. */
public final class UnexpectedMessageException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** Creates the exception from the receiver's role, such as "a CoAP client", and the message. */
  public UnexpectedMessageException(String receiver, Object message) {
    super(receiver + " received " + message + ", but must never be sent a message of that type");
  }
}
