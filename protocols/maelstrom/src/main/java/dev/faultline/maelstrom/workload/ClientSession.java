package dev.faultline.maelstrom.workload;

/**
 * Translates the operations of one client into requests, and may keep state between them. As in
 * Jepsen, a new session replaces it after an operation whose outcome is unknown.
 */
@FunctionalInterface
public interface ClientSession {
  Step begin(Record operation);
}
