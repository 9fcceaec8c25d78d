package dev.faultline.protocols.balancer;

/** The priority of a request for load shedding, from highest to lowest. */
public enum Priority {
  CRITICAL,
  NORMAL,
  BACKGROUND
}
