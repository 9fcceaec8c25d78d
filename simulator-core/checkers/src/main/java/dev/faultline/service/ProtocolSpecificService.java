package dev.faultline.service;

/** A {@link Service} of one protocol, which those that accept any service do not offer. */
public interface ProtocolSpecificService extends Service {}
