package dev.faultline.network;

import java.util.Map;

/** A message whose type is data and not its class, as when an external program has sent it. */
public interface NamedMessage {
  /** Returns the type by which traces and faults name this message. */
  String typeName();

  /**
   * Returns the content that an explanation shows and searches, in order: numbers, strings,
   * booleans and empty optionals, and lists and maps of these.
   */
  Map<String, Object> fields();

  /** Returns the name of the type of any message, without its envelopes. */
  static String typeNameOf(Object message) {
    return message instanceof NamedMessage named
        ? named.typeName()
        : Envelope.typeOf(message).getSimpleName();
  }
}
