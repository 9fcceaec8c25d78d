package dev.faultline.service;

/**
 * A {@link Service} of one built-in protocol, which those that accept any service do not offer. For
 * all other protocols, a user's service of the same name takes its place.
 */
public interface ProtocolSpecificService extends Service {
  /** Returns the name of the protocol. */
  String protocol();
}
