package dev.faultline.network;

/** A message whose type is data and not its class, as when an external program has sent it. */
public interface NamedMessage {
  /** Returns the type by which traces and faults name this message. */
  String typeName();

  /** Returns the content on one line, as the sender wrote it. */
  String text();

  /** Returns the name of the type of any message, without its envelopes. */
  static String typeNameOf(Object message) {
    return message instanceof NamedMessage named
        ? named.typeName()
        : Envelope.typeOf(message).getSimpleName();
  }
}
