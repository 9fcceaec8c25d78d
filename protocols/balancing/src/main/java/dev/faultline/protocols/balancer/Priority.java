package dev.faultline.protocols.balancer;

/** Which requests a server sheds first: the last. */
public enum Priority {
  CRITICAL,
  NORMAL,
  BACKGROUND
}
