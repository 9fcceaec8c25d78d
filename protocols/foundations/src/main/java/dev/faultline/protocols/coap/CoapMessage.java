package dev.faultline.protocols.coap;

/** The messages of an exchange. The message ID is short and is reused; the token is not. */
public sealed interface CoapMessage {
  /** A confirmable POST request (§4.2). */
  record Confirmable(int messageId, long token) implements CoapMessage {}

  /** An acknowledgement with the piggybacked response: the number of the new reading (§5.2.1). */
  record Acknowledgement(int messageId, long token, int reading) implements CoapMessage {}
}
